/**
 * The guarantees for clients (§8) as invariants for the explorer. They are checked after each handler call, with all
 * earlier replies.
 */
import type { TurnObservation } from '@weekend/explorer';
import { type Address, findDifference } from '@weekend/protocol';
import type { Answer, Index, Raft, RequestId } from '@weekend/raft';
import type { ExploredRule } from '../exhaustive.ts';
import { failure } from './check.ts';

export interface ClientKnowledge {
  /** The value of x that was acknowledged last. Clients write a, b, c in alphabetical order. */
  latest: string;
  /** For each client, the oldest value of x that its read may return. */
  expectedValues: Record<Address, string>;
}

export const initialKnowledge = (latest: string): ClientKnowledge => ({ latest, expectedValues: {} });

/** Does not detect a wrong read of a key other than x, or a read that returns an uncommitted value. */
export const noStaleReads: ExploredRule<Raft, ClientKnowledge> = {
  name: 'Read-only operations: a read returns the results of the writes before it (§8)',
  check(seen, past) {
    const { node, call, state } = seen;
    if (call?.kind === 'message' && isRead(call.message)) past.expectedValues[call.from] = past.latest;
    for (const { to, answer } of answers(seen)) {
      if (answer.kind === 'written') past.latest = greater(past.latest, valueAt(state, answer.index));
      const expectedValues = past.expectedValues[to] ?? '';
      const found = answer.kind === 'read' ? answer.pairs[0]?.value : expectedValues;
      if ((found ?? '') < expectedValues)
        return failure('outdated-read', { node, client: to, found: found ?? null, expected: expectedValues });
    }
    return undefined;
  },
};

/** Checks only replies that confirm a write. Does not detect a wrong "unknown" or "not-leader". */
export const noLostWrites: ExploredRule<Raft, ClientKnowledge> = {
  name: 'A leader answers for the entries of its own term (§5.3, §8)',
  check(seen) {
    for (const { to, id, answer } of answers(seen))
      if (answer.kind === 'written' && firstCopy(seen, id) === 0)
        return failure('unknown-write-confirmed', {
          node: seen.node,
          client: to,
          id: named(id),
          index: answer.index,
        });
    return undefined;
  },
};

/** Does not detect a write that is applied twice but gets the same reply as the first time. */
export const noDuplicateWrites: ExploredRule<Raft, ClientKnowledge> = {
  name: 'Exactly-once: a write is answered as it was the first time (§8)',
  check(seen) {
    for (const { to, id, answer } of answers(seen)) {
      const first = firstCopy(seen, id);
      if (answer.kind === 'written' && first > 0 && first !== answer.index)
        return failure('copy-executed', { node: seen.node, client: to, id: named(id), index: answer.index, first });
    }
    return undefined;
  },
};

/** Does not detect differences between nodes that never have the same `lastApplied`. */
export const equalStateMachines: ExploredRule<Raft, ClientKnowledge> = {
  name: 'State machines are deterministic (§2)',
  check({ state, others }) {
    for (const other of others) {
      if (state?.lastApplied !== other.lastApplied) continue;
      const { me: first, lastApplied: applied, kv } = state;
      const field = findDifference(kv.machine, other.kv.machine, 'state.kv.machine');
      if (field) return failure('data-differs', { first, second: other.me, applied, field });
    }
    return undefined;
  },
};

interface Answered {
  to: Address;
  id: RequestId;
  answer: Answer;
}

const answers = ({ sends }: TurnObservation<Raft>): Answered[] =>
  sends.flatMap(({ to, message }) =>
    message.kind === 'Reply' ? [{ to, id: message.id, answer: message.answer }] : [],
  );

const isRead = (message: Raft['Message']): boolean => message.kind === 'Request' && message.ask.kind === 'get';

const named = ({ session, seq }: RequestId): string => `(session ${JSON.stringify(session)}, seq ${seq})`;

const greater = (a: string, b: string): string => (a < b ? b : a);

/** Returns the index of the first committed entry that contains this write, according to the node, or 0. */
function firstCopy({ state }: TurnObservation<Raft>, id: RequestId): Index {
  const committed = state?.log.slice(0, state.commitIndex) ?? [];
  return 1 + committed.findIndex(({ command }) => command.kind === 'write' && named(command.id) === named(id));
}

function valueAt(state: Raft['State'] | undefined, index: Index): string {
  const command = state?.log[index - 1]?.command;
  return command?.kind === 'write' && command.write.kind === 'put' ? command.write.value : '';
}
