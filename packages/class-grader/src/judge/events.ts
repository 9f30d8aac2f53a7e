/** The events that a judge writes to the process that started it, one JSON document per line. */
import type { ChildEvent, Event } from '@weekend/runner/isolation/events';

export type JudgeEvent =
  | Event
  | Extract<ChildEvent, { kind: 'executed' }>
  /** The sandbox is ready. The judge now loads the student's code. */
  | { kind: 'ready' }
  /** Sent at regular intervals as long as the student's code is not in an endless loop. */
  | { kind: 'tick' }
  /** The sandbox ended before the judge was done. */
  | { kind: 'gone' }
  /** The sandbox sent a message that the judge cannot accept. */
  | { kind: 'unreadable'; detail: string };
