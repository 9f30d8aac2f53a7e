/** Incorrect linearizability checkers, each with one small mistake. The suite must find every mistake. */
import type { RegisterHistory } from '../src/checkers.suite.ts';
import { deadline, type Operation, output } from '../src/history.ts';
import { linearizable } from '../src/linearizable/linearizable.ts';
import { type RegisterInput, type RegisterOutput, registerModel, type Value } from '../src/models/register.ts';
import { sequential } from '../src/weaker/sequential.ts';

type Checker = (history: RegisterHistory) => boolean;
type RegisterOperation = Operation<RegisterInput, RegisterOutput>;

const isRight: Checker = (history) => linearizable(history, registerModel).kind === 'ok';

/** Ignores real time and keeps only the order within each process. That is sequential consistency. */
export const ignoresRealTime: Checker = (history) => sequential(history, registerModel).kind === 'ok';

/** Replays the operations in the order of their calls. */
export const sortsByCall: Checker = (history) => replays(history, ({ call }) => call);

/** Replays the operations in the order of their completions. */
export const sortsByCompletion: Checker = (history) => replays(history, deadline);

/** Ignores operations that timed out. */
export const dropsUnknown: Checker = (history) =>
  isRight(history.filter(({ completion }) => completion.kind !== 'info'));

/** Assumes that an operation took effect when it timed out. */
export const trustsTimeouts: Checker = (history) =>
  isRight(
    history.map((operation) =>
      operation.completion.kind === 'info' && operation.input.kind === 'write'
        ? { ...operation, completion: { kind: 'ok', at: operation.call + 1, output: null } }
        : operation,
    ),
  );

/** Assumes that a failed operation may have happened. */
export const doubtsFailures: Checker = (history) =>
  isRight(
    history.map((operation) =>
      operation.completion.kind === 'fail' ? { ...operation, completion: { kind: 'info' } } : operation,
    ),
  );

/** Changes one shared register during the search, and does not restore it after a failed attempt. */
export const changesInPlace: Checker = (history) => {
  let register: Value = null;
  const search = (remaining: readonly RegisterOperation[]): boolean =>
    isFinished(remaining) ||
    remaining.some((operation) => {
      if (!canBeNext(operation, remaining)) return false;
      const newState = stepped(register, operation);
      if (newState === undefined) return false;
      register = newState;
      return search(remaining.filter((other) => other !== operation));
    });
  return search(completedOperations(history));
};

/** Does not remove an operation from the set of placed operations after a failed attempt. */
export const forgetsToUnplace: Checker = (history) => {
  const ordered = new Set<RegisterOperation>();
  const search = (value: Value): boolean => {
    const remaining = completedOperations(history).filter((operation) => !ordered.has(operation));
    return (
      isFinished(remaining) ||
      remaining.some((operation) => {
        const newState = canBeNext(operation, remaining) ? stepped(value, operation) : undefined;
        return newState !== undefined && ordered.add(operation).size > 0 && search(newState);
      })
    );
  };
  return search(null);
};

const completedOperations = (history: RegisterHistory): RegisterOperation[] =>
  history.filter(({ completion }) => completion.kind !== 'fail');

const isFinished = (remaining: readonly RegisterOperation[]): boolean =>
  remaining.every(({ completion }) => completion.kind === 'info');

const canBeNext = (operation: RegisterOperation, remaining: readonly RegisterOperation[]): boolean =>
  remaining.every((other) => deadline(other) >= operation.call);

const stepped = (value: Value, operation: RegisterOperation): Value | undefined =>
  registerModel.step(value, operation.input, output(operation));

function replays(history: RegisterHistory, timeOf: (operation: RegisterOperation) => number): boolean {
  let value: Value | undefined = null;
  const completed = history.filter(({ completion }) => completion.kind === 'ok');
  for (const operation of completed.sort((a, b) => timeOf(a) - timeOf(b)))
    if (value !== undefined) value = stepped(value, operation);
  return value !== undefined;
}
