/** Checks every order of events in which the primary dies, even between two messages of one handler. */
import { type Completion, type History, type KvInput, type KvOutput, linearizable } from '@weekend/checkers';
import { type Consistency, formatPrimary, type PrimaryBackup, primaryNode, type Value } from '@weekend/consistency';
import type { Cluster, Injection, Network } from '@weekend/explorer';
import { type Address, type Protocol, runHandler, Turn } from '@weekend/protocol';
import type { CheckFailed } from '../../check.ts';
import { type ExploredRule, everyOrder, searchOnly } from '../../exhaustive.ts';
import { formatEvents } from '../../failures/format-events.ts';
import type { RuleViolation } from '../../suite.ts';
import { findInconsistency } from './check-history.ts';
import { type Handler, two, written } from './scenarios.ts';
import { type SingleRequestState, singleRequestReplica } from './single-request-replica.ts';
import { en } from './texts/en.ts';

const operator = 'operator';

const ask = (from: Address, to: Address, value?: string): Injection<PrimaryBackup> => ({
  from,
  to,
  message: value === undefined ? { kind: 'Get', id: 1, key: 'x' } : { kind: 'Put', id: 1, key: 'x', value },
});

const takesOver: Injection<PrimaryBackup> = {
  from: operator,
  to: 'n2',
  message: { kind: 'View', number: 2, primary: 'n2', backup: null },
};

/** Explores two situations: a write and a read at each of n1 and n2, and two writes at n1 with a read at n2. */
export const primaryDies = (stage: Consistency, needed: readonly Handler[]): RuleViolation | undefined =>
  search(stage, needed, [ask('c1', 'n1', 'a'), ask('c2', 'n1'), ask('c3', 'n2', 'b'), ask('c4', 'n2')], 'set') ??
  search(stage, needed, [ask('c1', 'n1', 'a'), ask('c2', 'n1', 'b'), ask('c3', 'n2')], { kind: 'bag' });

function search(
  stage: Consistency,
  needed: readonly Handler[],
  asks: readonly Injection<PrimaryBackup>[],
  network: Network,
): RuleViolation | undefined {
  const node = primaryNode(written(stage, needed));
  const injections = [...asks, takesOver];
  const once = singleRequestReplica(
    node,
    injections.map(({ from }) => from),
  );
  return everyOrder<PrimaryBackup, Past>(
    {
      budget: searchOnly,
      nodes: { n1: mortal(once), n2: once },
      start: { nodes: Object.fromEntries(two.map((me) => [me, { state: booted(node, me) }])) },
      injections,
      network,
      irrelevantMessages: 'kept',
      crashes: 1,
      prune: cannotBe,
      past: { operations: [], completed: 0 },
      invariants: [linearizability],
    },
    (trace) => formatEvents(trace, formatPrimary, { lines: 19 }),
  );
}

function booted(node: Protocol<PrimaryBackup>, me: Address): PrimaryBackup['State'] {
  const peers = two.filter((each) => each !== me);
  const turn = new Turn<PrimaryBackup>(0, () => 0);
  return runHandler(node, undefined, { kind: 'start', me, peers, saved: {} }, turn);
}

/**
 * Returns a replica that stays dead after a crash. If the explorer restarts it, the replica does nothing, and the explorer does not
 * continue this run.
 */
const mortal = (node: Protocol<PrimaryBackup>): Protocol<PrimaryBackup> => ({
  start: (me, peers, saved, world) => ({ ...node.start(me, peers, saved, world), ...gone }),
  onMessage: (state, from, message, world) =>
    state.me === gone.me ? undefined : node.onMessage(state, from, message, world),
  onTimer: node.onTimer,
});

const gone = { me: 'dead' };

/** Excludes runs in which the backup dies, and runs in which the operator replaces a primary that is alive. */
function cannotBe({ n1, n2 }: Cluster<PrimaryBackup>): boolean {
  const isReplaced = (n2 as SingleRequestState | undefined)?.askers?.includes(operator) ?? false;
  return !n2 || n1?.me === gone.me || (n1 !== undefined && isReplaced);
}

interface Past {
  /** The requests, sorted by client. Two runs that differ only in the order of overlapping requests have equal lists. */
  operations: { client: Address; value?: Value; call: number; completion: Completion<KvOutput> }[];
  /** The number of replies so far. The history uses it as the time. */
  completed: number;
}

const linearizability: ExploredRule<PrimaryBackup, Past> = {
  name: en.milestones['through-the-primary'].rule,
  check({ call, sends }, past) {
    const { operations } = past;
    if (call?.kind === 'message' && (call.message.kind === 'Get' || call.message.kind === 'Put'))
      operations.push({
        client: call.from,
        ...(call.message.kind === 'Put' && { value: call.message.value }),
        call: 2 * past.completed,
        completion: { kind: 'info' },
      });
    operations.sort((a, b) => (a.client < b.client ? -1 : 1));
    for (const { to, message } of sends) {
      const operation = operations.find(({ client }) => client === to);
      if (operation?.completion.kind !== 'info') continue;
      if (message.kind === 'Refused') operation.completion = { kind: 'fail' };
      if (message.kind !== 'Reply') continue;
      const output = operation.value === undefined ? message.value : null;
      operation.completion = { kind: 'ok', at: 2 * past.completed + 1, output };
      past.completed += 1;
    }
    return findViolation(operations);
  },
};

function findViolation(operations: Past['operations']): CheckFailed | undefined {
  const history: History<KvInput, KvOutput> = operations.map(({ client, value, ...rest }) => ({
    process: client,
    input: typeof value === 'string' ? { kind: 'put', key: 'x', value } : { kind: 'get', key: 'x' },
    ...rest,
  }));
  return findInconsistency(history, linearizable);
}
