/** §7: tests that all data of the store is in `kv.machine`. A snapshot replaces this field without a call of `apply`. */
import { copyPlainData } from '@weekend/protocol';
import { logAfter, membersAt, type ReadMode, type State, termAt } from '@weekend/raft';
import { check, event } from '../check.ts';
import { get, put } from '../client-requests.ts';
import { type Cluster, type KvScenario, largeScenario } from '../cluster.ts';
import { type ClientRequest, describe } from '../sent-requests.ts';

/** Runs the same events without and with a snapshot, so that the snapshot is the measured cause of a wrong value. */
export function afterSnapshot(mode: ReadMode, { hasRetry = false } = {}): KvScenario[] {
  let isRightWithout = false;
  return [false, true].map((hasSnapshot) =>
    largeScenario(3, (cluster) => {
      const read = play(cluster, { mode, hasRetry, hasSnapshot });
      const [answer] = read.answers;
      if (answer?.kind !== 'read') return;
      const found = answer.pairs[0]?.value ?? null;
      if (!hasSnapshot) isRightWithout = found === 'new';
      else check(found === 'new' || !isRightWithout, 'wrong-after-snapshot', { ...describe(read), found });
    }),
  );
}

interface Options {
  mode: ReadMode;
  hasRetry: boolean;
  hasSnapshot: boolean;
}

/** n1 is the leader before and after two writes of another leader. Returns its last read. */
function play(cluster: Cluster, { mode, hasRetry, hasSnapshot }: Options): ClientRequest {
  // Expects no reply, because the first step replies to no write.
  function send(...request: Parameters<Cluster['ask']>): ClientRequest {
    const asked = cluster.ask(...request);
    cluster.passes(60);
    return asked;
  }
  cluster.elects('n1');
  send('n1', put('x', 'old'));
  send('n1', get('x', mode));
  cluster.elects('n2');
  const before = copyPlainData(cluster.state('n1'));
  const first = send('n2', put('x', 'first'), hasRetry ? { session: 's1', seq: 1 } : undefined);
  send('n2', put('x', 'new'));
  if (hasSnapshot) {
    replaceBySnapshot(cluster.state('n1'), before);
    cluster.holds(() => false, event('kv-installs-snapshot'));
  }
  cluster.elects('n1');
  if (hasRetry) cluster.askAgain(first, 'n1');
  cluster.passes(10);
  return send('n1', get('x', mode));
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
