/**
 * Tests that the shared move changes no result of a correct key-value stage. Only a large store uses it. So a large and a small store
 * get the same requests, and must differ only in the keys that no request names.
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { NotWritten, runHandler, Turn } from '@weekend/protocol';
import { heartbeatOnlyReplication, type KeyValue, type Pair, type Raft, raftNode, type State } from '@weekend/raft';
import { root } from '@weekend/system/paths';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';

const folder = join(root, 'solutions/05-kv-store');
const load = async (file: string): Promise<KeyValue> => (await import(pathToFileURL(join(folder, file)).href)).kvStore;
const reference = await load('kv-store.ts');

const pairOf = (key: string): Pair => ({ key, value: 'old', flags: 0, createIndex: 0, modifyIndex: 0 });

/** The keys of the large store. They lie before, between and after the keys of the requests. */
const otherPairs = ['a', 'b0', 'd', 'z']
  .flatMap((prefix) => Array.from({ length: 1_250 }, (_, i) => `${prefix}${1_000 + i}`))
  .map((key) => Object.freeze(pairOf(key)));

type Step = 'commit' | 'confirm' | 'elect' | 'retry' | { kind: string; [field: string]: unknown };

/** Starts a cluster of one node, which commits only at the step `commit`. */
function startNode(stage: KeyValue, pairs: readonly Pair[]) {
  const replies: unknown[] = [];
  let state: State | undefined;
  let sharedPuts = 0;
  const apply: KeyValue['apply'] = (given, ...rest) => {
    if (given === state && given.kv.machine.pairs.length < pairs.length) sharedPuts++;
    return stage.apply(given, ...rest);
  };
  const node = raftNode(
    {
      election: {
        onNewerTerm() {},
        onElectionTimeout(state) {
          state.currentTerm += 1;
          state.role = { kind: 'leader', nextIndex: {}, matchIndex: {} };
        },
        onRequestVote() {},
        onRequestVoteReply() {},
        onLeaderHeard() {},
      },
      replication: {
        ...heartbeatOnlyReplication,
        onCommand: (state, command) => state.log.push({ term: state.currentTerm, command }),
      },
      keyValue: { ...stage, apply },
    },
    { isRealCluster: true },
  );
  function run(call: Parameters<typeof runHandler<Raft>>[2]): State {
    const turn = new Turn<Raft>(1_000, () => 0);
    state = runHandler(node, state, call, turn);
    replies.push(...turn.sends);
    return state;
  }
  const started = run({ kind: 'start', me: 'n1', peers: [], saved: {} });
  started.kv.machine.pairs = [...pairs];

  const requests: Raft['Message'][] = [];
  function perform(step: Step): unknown {
    if (step === 'elect') return run({ kind: 'timer', timer: 'election' });
    if (step === 'confirm') return run({ kind: 'timer', timer: 'confirm' });
    if (step === 'commit') {
      started.commitIndex = started.log.length;
      return run({ kind: 'timer', timer: 'heartbeat' });
    }
    if (step !== 'retry') {
      const kind = /^(session|transaction)/.test(step.kind) ? 'LockRequest' : 'Request';
      requests.push({ kind, id: { session: `c${requests.length}`, seq: 1 }, ask: step } as Raft['Message']);
    }
    const message = requests.at(step === 'retry' ? -2 : -1);
    return message && run({ kind: 'message', from: 'c', message: structuredClone(message) });
  }
  return { state: started, replies, perform, countSharedPuts: () => sharedPuts };
}

const key = fc.constantFrom('b/1', 'b/2', 'b/3', 'c/1', 'c/2', 'e');
const prefix = fc.constantFrom('b/', 'c/');
const value = fc.constantFrom('x', 'y');
const session = fc.constantFrom('s', 't');
const index = fc.nat(8);
const mode = fc.constantFrom('consistent', 'default', 'stale');
const ask = (kind: string, fields: Record<string, fc.Arbitrary<unknown>>): fc.Arbitrary<Step> =>
  fc.record(fields, { noNullPrototype: true }).map((values) => ({ kind, ...values }));
const flags = fc.constant(0);
const verb = fc.constantFrom('set', 'set', 'set', 'set', 'cas', 'lock', 'lock', 'unlock', 'delete', 'get');
const operation = fc.record({ verb, key, value, flags, index, session }, { noNullPrototype: true });
const newSession = fc
  .tuple(session, fc.constantFrom('release', 'delete'))
  .map(([key, behavior]) => ({ key, behavior, name: '', node: 'n1', ttl: 0, lockDelay: 0 }));
const step = fc.oneof(
  { weight: 10, arbitrary: ask('put', { key, value, flags }) },
  { weight: 3, arbitrary: ask('put', { key, value, flags, cas: index }) },
  { weight: 4, arbitrary: ask('transaction', { operations: fc.array(operation, { minLength: 1, maxLength: 4 }) }) },
  { weight: 8, arbitrary: fc.constantFrom<Step[]>('commit', 'commit', 'confirm', 'confirm', 'retry', 'elect') },
  { weight: 2, arbitrary: ask('session-create', { session: newSession }) },
  ask('session-destroy', { session }),
  ask('delete', { key }),
  ask('delete-tree', { prefix }),
  ask('get', { key, mode }),
  ask('list', { prefix, mode }),
);

function runSteps(stage: KeyValue, pairs: readonly Pair[], steps: readonly Step[]) {
  const node = startNode(stage, pairs);
  for (const each of ['elect', ...steps, 'commit', 'confirm'] as const) {
    try {
      node.perform(each);
    } catch (error) {
      // A checkpoint has handlers that are not written yet.
      if (!(error instanceof NotWritten)) throw error;
      node.replies.push(error.message);
    }
  }
  return node;
}

const files = ['variants', 'checkpoints'].flatMap((kind) =>
  readdirSync(join(folder, kind)).map((name) => join(kind, name)),
);

test.for(['kv-store.ts', ...files])('%s: the shared move changes neither the store nor a reply', async (file) => {
  const kvStore = await load(file);
  const others = new Set(otherPairs.map(({ key }) => key));
  let sharedPuts = 0;
  const property = fc.property(fc.array(step, { maxLength: 50, size: 'max' }), (steps) => {
    const [small, large] = [runSteps(kvStore, [], steps), runSteps(kvStore, otherPairs, steps)];
    const { pairs } = large.state.kv.machine;
    expect(large.replies).toEqual(small.replies);
    expect(large.state.locks).toEqual(small.state.locks);
    const machine = { ...large.state.kv.machine, pairs: pairs.filter(({ key }) => !others.has(key)) };
    expect(machine).toEqual(small.state.kv.machine);
    expect(pairs.length).toBe(machine.pairs.length + others.size);
    expect(pairs.every(({ key }, i) => key > (pairs[i - 1]?.key ?? ''))).toBe(true);
    sharedPuts += large.countSharedPuts();
  });
  await fc.assert(property, { numRuns: 30, examples: [[withWaitingRead]] });
  expect(sharedPuts).toBeGreaterThan(10);
});

const put = (key: string): Step => ({ kind: 'put', key, value: 'x', flags: 0 });
const get = (key: string): Step => ({ kind: 'get', key, mode: 'consistent' });

/** The new leader has confirmed the read, and answers it while it applies the two puts before it. */
const withWaitingRead: Step[] = [
  ...[put('b/1'), put('b/2'), 'commit', 'elect'],
  ...[put('c/1'), put('c/2'), get('b/1'), 'confirm'],
] as Step[];

test('a client retries a read that the stage keeps in its own field and answers during a shared move', () => {
  const apply: KeyValue['apply'] = (state, entry, index, world) => {
    const answer = { kind: 'read' as const, pairs: [], index, knownLeader: true, lastContact: 0 };
    world.send('reader', { kind: 'Reply', id: { session: null, seq: index }, answer });
    reference.apply(state, entry, index, world);
  };
  const { replies } = runSteps({ ...reference, apply }, otherPairs, [put('b/1'), put('b/2'), 'commit', put('b/3')]);
  expect(replies.filter((reply) => (reply as { to: string }).to === 'reader')).toMatchObject(
    ['read', 'not-leader', 'not-leader', 'read'].map((kind) => ({ message: { answer: { kind } } })),
  );
});

test('the store keeps its keys if the stage throws during a shared move', () => {
  const apply: KeyValue['apply'] = (state, entry, index, world) => {
    if (index === 3 && state.me === 'n1') throw new Error('a bug');
    reference.apply(state, entry, index, world);
  };
  const { perform, state, countSharedPuts } = startNode({ ...reference, apply }, otherPairs);
  for (const each of ['elect', put('b/1'), put('b/2')] as const) perform(each);
  expect(() => perform('commit')).toThrow('a bug');
  expect([countSharedPuts(), state.kv.machine.pairs.length]).toEqual([2, otherPairs.length + 1]);
});

test.for([true, false])('a stage may freeze its machine and its list, which is frozen at first: %s', (isFrozen) => {
  const apply: KeyValue['apply'] = (state, entry, index, world) => {
    state.kv.machine = { ...state.kv.machine, pairs: [...state.kv.machine.pairs] };
    reference.apply(state, entry, index, world);
    Object.freeze(Object.freeze(state.kv.machine).pairs);
  };
  const { perform, state } = startNode({ ...reference, apply, onElected() {} }, otherPairs);
  // A restored snapshot is not frozen.
  if (isFrozen) Object.freeze(Object.freeze(state.kv.machine).pairs);
  for (const each of ['elect', put('b/1'), put('b/2'), 'commit'] as const) perform(each);
  expect(state.kv.machine.pairs.length).toBe(otherPairs.length + 2);
});
