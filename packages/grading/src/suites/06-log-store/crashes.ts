/**
 * The possible results of a power failure at each moment of a run: all durable data, some of the operations that are not durable
 * yet, and perhaps a part of the next one.
 */
import type { Operation } from '@weekend/log-store';
import { event } from './check.ts';
import {
  apply,
  type Contents,
  contentsAfter,
  durableEvents,
  type SimulatedStore,
  type StoreEvent,
} from './simulated-store.ts';

export interface Crash {
  remains: Contents;
  /** The number of events before the crash. If several numbers give the same data, this is the largest one. */
  moment: number;
  /** The value that the disk was writing during the crash. */
  torn?: { key: string; is: string };
  /** The number of complete operations that the crash does not remove. */
  done: number;
  /** The number of operations that the crash removes. They are the last ones before the crash. */
  lost: number;
}

/** Returns the values that a crash can leave while `value` is being written. */
export type TornValues = (value: string) => readonly string[];

export const noTornValues: TornValues = () => [];

/**
 * Returns values that a crash can leave: the start of `value` with a few different lengths, each once cut off and once
 * filled up to the full length with null characters (`\0`).
 */
export const someTornValues: TornValues = (value) => {
  const places = new Set([0, 1, 9, value.length >> 1, value.length - 2, value.length - 1]);
  return [...places].flatMap((place) => tornAt(value, place));
};

/** Like `someTornValues`, but with every possible length. */
export const allTornValues: TornValues = (value) => Array.from(value, (_, place) => tornAt(value, place)).flat();

function tornAt(value: string, place: number): string[] {
  if (place < 0 || place >= value.length) return [];
  const start = value.slice(0, place);
  return [start, start.padEnd(value.length, '\0')].filter((torn) => torn !== value);
}

/** Yields every possible crash of a run, the earliest first. */
export function* crashes({ durable, tape }: SimulatedStore, tears: TornValues): Generator<Crash> {
  const remains = new Map(durable);
  const operations = operationsOf(tape);
  for (const [done, { operation, until, before }] of operations.entries()) {
    yield { remains: new Map(remains), moment: until, done, lost: before - done };
    if (operation.type === 'put') {
      for (const value of tears(operation.value)) {
        const torn = { is: value, key: operation.key };
        const withTorn = new Map(remains).set(operation.key, value);
        yield { remains: withTorn, moment: until, torn, done, lost: before - done - 1 };
      }
    }
    apply(remains, operation);
  }
  yield { remains, moment: tape.length, done: operations.length, lost: 0 };
}

/** Returns the store after a power failure that removes as much as possible. */
export const minimumAfterCrash = ({ durable, tape }: SimulatedStore, moment = tape.length): Contents =>
  contentsAfter(durable, tape.slice(0, durableEvents(tape, moment)));

interface RecordedOperation {
  operation: Operation;
  /** The position of the event that makes the operation durable. */
  until: number;
  /** The number of operations that had started before the event `until`. */
  before: number;
}

function operationsOf(tape: readonly StoreEvent[]): RecordedOperation[] {
  const positions: number[] = [];
  const operations: RecordedOperation[] = [];
  let durable = 0;
  const finish = (covers: number, moment: number) => {
    for (; durable < operations.length && (positions[durable] as number) < covers; durable += 1)
      Object.assign(operations[durable] as RecordedOperation, { until: moment, before: operations.length });
  };
  for (const [moment, recorded] of tape.entries()) {
    if (recorded.kind === 'synced') finish(recorded.covers, moment);
    if (recorded.kind !== 'operation') continue;
    positions.push(moment);
    operations.push({ operation: recorded.operation, until: 0, before: 0 });
  }
  finish(tape.length, tape.length);
  return operations;
}

/** Describes a crash in one line of a trace. */
export function formatCrash({ torn, lost }: Crash): string {
  if (torn) {
    const length = torn.is.replace(/\0+$/, '').length;
    return event(length < torn.is.length ? 'torn-with-nulls' : length > 0 ? 'torn-value' : 'torn-empty', {
      key: torn.key,
      length,
    });
  }
  if (lost === 0) return event('nothing-lost');
  return lost === 1 ? event('last-operation-lost') : event('last-operations-lost', { count: lost });
}
