/** What a transcript needs to know about a protocol. Each protocol provides it, so transcripts work with all protocols. */
import type { Shape } from '@weekend/protocol';

export interface MessageFormatter<S extends Shape> {
  /** Returns, for example, `AppendEntries prev=4@1 [5@1]`. */
  message(message: S['Message']): string;
  /** Returns the text after the sender's name, for example `@1` for its term. */
  stamp?(message: S['Message']): string;
  /** Returns a short description of a node, for example `leader@2`. It is shown whenever it changes. */
  node?(state: S['State']): string;
  /** Returns the name of a timer event, for example `timeout`. */
  timer?(timer: S['Timer']): string;
  /** Returns the short form of a value, such as a log entry, or undefined if it has none. `format` formats a part of the value. */
  value?(value: unknown, format: (part: unknown) => string): string | undefined;
  /** Returns true for events of normal operation. They can be left out. */
  isRoutine?(event: { kind: 'message'; message: S['Message'] } | { kind: 'timer'; timer: S['Timer'] }): boolean;
}

/** Shows the kind and the fields of any message. */
export const defaultFormatter: MessageFormatter<Shape> = {
  message({ kind, ...rest }) {
    const fields = Object.entries(rest).map(([name, value]) => `${name}=${JSON.stringify(value)}`);
    return [kind, ...fields].join(' ');
  },
};
