/**
 * The guarantees for clients (§8) as invariants for the explorer. They are checked after each handler call, with all
 * earlier replies.
 */
import type { TurnObservation } from '@weekend/explorer';
import { type Address, findDifference } from '@weekend/protocol';
import type { Index, Raft, RequestId, State } from '@weekend/raft';
import type { CheckFailed } from '../../check.ts';
import type { ExploredRule } from '../../exhaustive.ts';
import { failure } from './check.ts';
import { formatId } from './client-requests.ts';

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
    const { node } = seen;
    for (const { to: client, id, answer } of answers(seen))
      if (answer.kind === 'written' && firstCopy(seen, id) === 0)
        return failure('unknown-write-confirmed', { node, client, id: formatId(id), index: answer.index });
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
        return failure('copy-executed', { node: seen.node, client: to, id: formatId(id), index: answer.index, first });
    }
    return undefined;
  },
};

/** Does not detect differences between nodes that never have the same `lastApplied`. */
export const equalStateMachines: ExploredRule<Raft, ClientKnowledge> = {
  name: 'State machines are deterministic (§2)',
  check: ({ state, others }) => state && findDataDifference([state, ...others]),
};

/** Compares the state machine and the locks of the first node with those of the nodes that have applied as many entries. */
export function findDataDifference([first, ...others]: readonly State[]): CheckFailed | undefined {
  for (const other of others) {
    if (first?.lastApplied !== other.lastApplied) continue;
    const path =
      findDifference(first.kv.machine, other.kv.machine, 'state.kv.machine') ??
      findDifference(first.locks?.time, other.locks?.time, 'state.locks.time');
    if (!path) continue;
    // Names an item that only one node has by its key.
    const field = path.endsWith(']') ? `${path}.key` : path;
    const steps = field.match(/[^.[\]]+/g)?.slice(1) ?? [];
    const values = [first, other].map(
      (state) => JSON.stringify(steps.reduce((part, key) => Object(part)[key], state)) ?? null,
    );
    return failure('data-differs', { first: first.me, second: other.me, applied: first.lastApplied, field, values });
  }
  return undefined;
}

const answers = ({ sends }: TurnObservation<Raft>) =>
  sends.flatMap(({ to, message }) =>
    message.kind === 'Reply' ? [{ to, id: message.id, answer: message.answer }] : [],
  );

const isRead = (message: Raft['Message']): boolean => message.kind === 'Request' && message.ask.kind === 'get';

const greater = (a: string, b: string): string => (a < b ? b : a);

/** Returns the index of the first committed entry that contains this write, according to the node, or 0. */
function firstCopy({ state }: TurnObservation<Raft>, id: RequestId): Index {
  const committed = state?.log.slice(0, state.commitIndex) ?? [];
  return 1 + committed.findIndex(({ command }) => command.kind === 'write' && formatId(command.id) === formatId(id));
}

function valueAt(state: Raft['State'] | undefined, index: Index): string {
  const command = state?.log[index - 1]?.command;
  return command?.kind === 'write' && command.write.kind === 'put' ? command.write.value : '';
}
