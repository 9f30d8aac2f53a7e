/** Describes why a node has stopped by itself, with the line of the student's file. */
import { fileURLToPath } from 'node:url';
import type { Address, Call, Shape } from '@weekend/protocol';
import { LostDiskError } from '../storage/disk-history.ts';

export interface Failure {
  /** `handler`: the protocol's code threw an error. `disk`: a save failed. `lost-disk`: see disk-history.ts. */
  kind: 'handler' | 'disk' | 'lost-disk';
  /** What the node was doing, the error, and its place in the code. */
  message: string;
  cause: unknown;
}

export function handlerFailure<S extends Shape>(me: Address, call: Call<S>, cause: unknown): Failure {
  const description = cause instanceof Error ? `${cause.name}: ${cause.message}` : `${String(cause)} (not an Error)`;
  const message = [`${me} crashed in ${handlerOf(call)}: ${description}`, ...protocolFrames(cause)].join('\n');
  return { kind: 'handler', message, cause };
}

export function diskFailure(me: Address, cause: unknown): Failure {
  if (cause instanceof LostDiskError) return { kind: 'lost-disk', message: cause.message, cause };
  const reason = cause instanceof Error ? cause.message : String(cause);
  return { kind: 'disk', message: `${me} crashed: it could not save to its disk: ${reason}`, cause };
}

function handlerOf<S extends Shape>(call: Call<S>): string {
  switch (call.kind) {
    case 'start':
      return 'start';
    case 'message':
      return `onMessage, handling ${call.message.kind} from ${call.from}`;
    case 'timer':
      return `onTimer, handling the timer ${call.timer}`;
    default:
      return call satisfies never;
  }
}

/** Returns the lines of the stack that belong to the protocol's code, without the runtime and Node.js. */
function protocolFrames(cause: unknown): string[] {
  const lines = cause instanceof Error && cause.stack ? cause.stack.split('\n') : [];
  const handlerFrame = lines.findIndex((line) => line.includes('at runHandler '));
  return lines
    .slice(0, handlerFrame < 0 ? lines.length : handlerFrame)
    .filter((line) => /^\s+at /.test(line) && !/[( ]node:|[/\\]node_modules[/\\]/.test(line))
    .map((line) => line.replace(/file:\/\/[^\s)]+?(?=:\d+:\d+)/, (url) => fileURLToPath(url)));
}
