/** Reports a result of the wrong type instead of the `TypeError` that it causes in the node. */
import type { Protocol } from '@weekend/protocol';
import { replaceHandlers } from '@weekend/protocol/internal/replace-handlers';
import type { Membership, Raft } from '@weekend/raft';
import type { CheckFailed } from '../../check.ts';
import { contractFailure } from '../../failures/contract-violation.ts';
import { formatValue } from '../raft/well-formed.ts';

interface Call {
  handler: keyof Membership;
  result: unknown;
}

/** The results that the node uses before a scenario can compare them. */
const results = {
  members: {
    type: '{ version: integer; voters: string[]; learners: string[] }',
    isUsable: (result: unknown): boolean => [Object(result).voters, Object(result).learners].every(Array.isArray),
  },
  logReceivers: { type: 'string[]', isUsable: Array.isArray },
};

/** Creates the node. A wrong result fails no test as long as the node can work with it, so a half-done file keeps its points. */
export function explainWrongResults(
  stage: Membership,
  createNode: (stage: Membership) => Protocol<Raft>,
): Protocol<Raft> {
  /** Undefined while a handler runs, so that an error in the student's own code keeps its report. */
  let last: Call | undefined;
  const watched = replaceHandlers(stage, (handler, run) => (...args) => {
    last = undefined;
    const result = run(...args);
    last = { handler, result };
    return result;
  });

  function explain<Result>(run: () => Result): Result {
    last = undefined;
    try {
      return run();
    } catch (error) {
      throw (error instanceof TypeError && findWrongResult(last)) || error;
    }
  }

  const node = createNode(watched);
  return {
    ...node,
    start: (...args) => explain(() => node.start(...args)),
    onMessage: (...args) => explain(() => node.onMessage(...args)),
    onTimer: (...args) => explain(() => node.onTimer(...args)),
  };
}

function findWrongResult(call: Call | undefined): CheckFailed | undefined {
  if (call?.handler !== 'members' && call?.handler !== 'logReceivers') return undefined;
  const { handler, result } = call;
  const { type, isUsable } = results[handler];
  if (isUsable(result)) return undefined;
  const value = result instanceof Set ? `Set ${formatValue([...result])}` : formatValue(result);
  return contractFailure('wrong-result-type', { handler, value, type });
}
