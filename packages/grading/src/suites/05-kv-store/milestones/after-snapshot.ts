/** §7: tests that all data of the store is in `kv.machine`. A snapshot replaces this field without a call of `apply`. */
import { copyPlainData } from '@weekend/protocol';
import { type KeyValue, logAfter, membersAt, type ReadMode, type State, termAt, type Write } from '@weekend/raft';
import type { RuleViolation } from '../../../suite.ts';
import { check, event } from '../check.ts';
import { get, put, remove } from '../client-requests.ts';
import { type Cluster, largeScenario, runScenarios } from '../cluster.ts';
import type { Needs } from '../node.ts';
import { type ClientRequest, describe } from '../sent-requests.ts';

/** The values that clients write to x. `null` is a delete. */
interface Writes {
  before: readonly (string | null)[];
  inSnapshot: string | null;
  after?: string | null;
  /** Whether a client repeats a write that is in the snapshot. */
  hasRetry?: boolean;
}

export const putsAroundSnapshot: readonly Writes[] = [
  { before: ['old'], inSnapshot: 'new' },
  { before: [], inSnapshot: 'new' },
  { before: ['old'], inSnapshot: 'new', after: 'old' },
];

export const deletesAroundSnapshot: readonly Writes[] = [
  { before: ['old'], inSnapshot: null },
  { before: ['old'], inSnapshot: null, after: 'old' },
  { before: ['old', null], inSnapshot: 'new' },
  { before: ['old', null], inSnapshot: 'new', after: null },
];

export const retryAfterSnapshot: readonly Writes[] = [[], ['old']].map((before) => ({
  before,
  inSnapshot: 'new',
  hasRetry: true,
}));

interface Options {
  modes?: readonly ReadMode[];
  /** False for the first step, which replies to no write. */
  confirmsWrites?: boolean;
}

/** Blames the snapshot only if the same events pass without it. Other scenarios report a reply that is wrong in both runs. */
export function tryAfterSnapshot(
  stage: KeyValue,
  needs: Needs,
  cases: readonly Writes[],
  { modes = ['stale'], confirmsWrites = true }: Options = {},
): RuleViolation | undefined {
  for (const writes of cases) {
    const tryRun = (hasSnapshot: boolean): RuleViolation | undefined =>
      runScenarios(stage, needs, [
        largeScenario(3, (cluster) => play(cluster, { ...writes, modes, confirmsWrites, hasSnapshot })),
      ]);
    const broken = tryRun(true);
    if (!broken) continue;
    const without = tryRun(false);
    if (!without?.mistake?.id.endsWith('-after-snapshot')) return without ?? broken;
  }
  return undefined;
}

interface Run extends Writes {
  modes: readonly ReadMode[];
  confirmsWrites: boolean;
  hasSnapshot: boolean;
}

const writeOf = (value: string | null): Write => (value === null ? remove('x') : put('x', value));

/** n1 is the leader before and after two writes of another leader. */
function play(
  cluster: Cluster,
  { before, inSnapshot, after, hasRetry, modes, confirmsWrites, hasSnapshot }: Run,
): void {
  function send(...request: Parameters<Cluster['ask']>): ClientRequest {
    const asked = cluster.ask(...request);
    cluster.passes(60);
    return asked;
  }
  for (const value of before) send('n1', writeOf(value), hasRetry ? { session: 's1', seq: 1 } : undefined);
  for (const mode of modes) send('n1', get('x', mode));
  cluster.elects('n2');
  const earlier = copyPlainData(cluster.state('n1'));
  const first = send('n2', put('x', 'first'), hasRetry ? { session: 's1', seq: before.length + 1 } : undefined);
  send('n2', writeOf(inSnapshot));
  if (hasSnapshot) {
    replaceBySnapshot(cluster.state('n1'), earlier);
    cluster.holds(() => false, event('kv-installs-snapshot'));
  }
  cluster.elects('n1');
  if (hasRetry) cluster.askAgain(first, 'n1');
  cluster.passes(10);
  if (after !== undefined) {
    const write = send('n1', writeOf(after));
    check(!confirmsWrites || write.answers[0]?.kind === 'written', 'no-result-after-snapshot', describe(write));
  }
  for (const mode of modes) {
    const read = send('n1', get('x', mode));
    const [answer] = read.answers;
    check(answer?.kind === 'read', 'no-result-after-snapshot', describe(read));
    const [found, expected] = [answer.pairs[0]?.value ?? null, after === undefined ? inSnapshot : after];
    check(found === expected, 'wrong-after-snapshot', { ...describe(read), found, expected });
  }
}

/** Changes a follower as if it had received a snapshot instead of the entries that it has applied since `before`. */
function replaceBySnapshot(state: State, before: State): void {
  const { currentTerm, votedFor, role, log, commitIndex, lastApplied, lastContact, kv } = state;
  const terms = log.slice(0, lastApplied).map(({ term }, i) => ({ term, lastIndex: i + 1 }));
  const { members } = membersAt(state);
  for (const field of Object.keys(state)) Reflect.deleteProperty(state, field);
  Object.assign(state, before, { currentTerm, votedFor, role, commitIndex, lastApplied, lastContact });
  state.kv.machine = kv.machine;
  state.snapshot = { lastIndex: lastApplied, lastTerm: termAt(log, lastApplied) ?? 0, terms, members, chunks: [] };
  state.log = logAfter({ terms }, log.slice(lastApplied));
}
