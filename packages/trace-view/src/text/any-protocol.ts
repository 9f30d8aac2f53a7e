/** Shows a protocol that has no words of its own: each message with its fields, and each state by the fields that have changed. */
import type { Address, Shape, Trace } from '@weekend/protocol';
import { handlingNode } from '../words/narrate.ts';
import { changes } from './changes.ts';
import { formatChanges, lines, safeFormatter } from './lines.ts';
import { defaultFormatter, type MessageFormatter } from './message-formatter.ts';

/** A trace of this shape has the same events as the original one. No field can be mistaken for one of Raft. */
interface AnyProtocol extends Shape {
  State: { changedFields: string };
  Message: { kind: 'AnyMessage'; text: string };
}

/** No rule says which events of such a protocol are routine, so reports and diagrams show more events than for Raft. */
export const maxAnyProtocolEvents = 40;

export function toAnyProtocol(trace: Trace<Shape>): Trace<AnyProtocol> {
  const states = new Map<Address | undefined, object>();
  const format = safeFormatter(defaultFormatter).message;
  return trace.map((event) => {
    const message = 'message' in event && { message: { kind: 'AnyMessage', text: format(event.message) } };
    if (!('state' in event) || !event.state) return { ...event, ...message };
    const changed = changes(states.get(handlingNode(event)) ?? event.state, event.state);
    states.set(handlingNode(event), event.state);
    return { ...event, ...message, state: { changedFields: formatChanges(changed, { count: 8, length: 60 }) } };
  }) as Trace<AnyProtocol>;
}

export const anyProtocolFormatter: MessageFormatter<AnyProtocol> = {
  message: ({ text }) => text,
  node: ({ changedFields }) => changedFields,
  timer: (timer) => `timer ${timer} at`,
};

/** Leaves out the messages to nodes that never arrive, except those of the last handler call. */
export function withoutUndelivered<S extends Shape>(trace: Trace<S>): Trace<S> {
  const nodes = new Set(trace.map(handlingNode));
  const arrived = new Set(trace.flatMap((event) => (event.kind === 'deliver' ? event.id : [])));
  const last = trace.findLastIndex(handlingNode);
  return trace.filter((each, i) => each.kind !== 'send' || i > last || arrived.has(each.id) || !nodes.has(each.to));
}

/** Returns one numbered line for each event, with a mark on the last handler call. */
export function formatShortRun(trace: Trace<Shape>): string[] {
  const shown = withoutUndelivered(toAnyProtocol(trace));
  const deciding = shown.findLastIndex(handlingNode);
  return lines(shown, anyProtocolFormatter).map(
    ({ event, text }, i) => `${event === deciding ? '✘' : ' '}${String(i + 1).padStart(3)}  ${text}`,
  );
}
