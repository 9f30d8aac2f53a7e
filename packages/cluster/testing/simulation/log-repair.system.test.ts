/** Counts what a new leader sends to a follower that has missed entries, in virtual time. */
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { listFolder } from '@weekend/grading/list-folder';
import { bootedState, type Entry, type Leader, type Raft, type Replication } from '@weekend/raft';
import { deploy, deployStages, describe, loadStages } from '@weekend/raft/deploy';
import { deploy as deployTable } from '@weekend/raft/deploy-table';
import { type Simulation, simulate } from '@weekend/simulator';
import { mainPathFiles } from '@weekend/workshop/testing/main-path-files';
import { expect, test } from 'vitest';
import { referenceLineup } from '../../src/simulation/reference-lineup.ts';

const variants = join(dirname(referenceLineup['log-replication'] ?? ''), 'variants');
const members = { version: 0, voters: ['n1', 'n2', 'n3'], learners: [] };
const chunks = [JSON.stringify(bootedState('n1', [], {}).kv.machine)];

const entries = (count: number, term: number): Entry[] =>
  Array.from({ length: count }, () => ({ term, command: { kind: 'no-op' } }));

const toUrls = (files: Record<string, string>) =>
  Object.fromEntries(Object.entries(files).map(([stage, path]) => [stage, pathToFileURL(path).href]));

/** The old leader n2 is down, so n1 can commit only after it has repaired n3. A client writes meanwhile. */
async function repair({
  missed = 5_000,
  shared = 50,
  wrong = 0,
  compacted = 0,
  delay = 1,
  file = '',
  isTable = false,
}) {
  const files = { ...referenceLineup, ...mainPathFiles, ...(file && { 'log-replication': join(variants, file) }) };
  const node = await (isTable ? deployTable : deploy)(toUrls(files), { compactAfter: 100_000 });
  const log = [...entries(shared, 1), ...entries(missed, 3)];
  const terms = [
    { term: 1, lastIndex: Math.min(shared, compacted) },
    ...(shared < compacted ? [{ term: 3, lastIndex: compacted }] : []),
  ];
  const snapshot = { lastIndex: compacted, lastTerm: shared < compacted ? 3 : 1, terms, members, chunks };
  const saved = {
    n1: { currentTerm: 3, log: log.slice(compacted), ...(compacted > 0 && { snapshot }) },
    n3: { currentTerm: 3, log: [...entries(shared, 1), ...entries(wrong, 2)] },
  };
  const network = { delay: { min: delay, max: delay } };
  const sim = simulate<Raft>({ seed: 1, nodes: { n1: node, n2: node, n3: node }, saved, network });
  sim.crash('n2');
  sim.run({ until: 10_000, when: () => sim.state('n1')?.role.kind === 'leader' });
  return countUntilCommitted(sim, log.length);
}

function countUntilCommitted(sim: Simulation<Raft>, index: number) {
  const sent = { entries: 0, largest: 0, hasSnapshot: false };
  const start = sim.now;
  let writes = 0;
  while (Number(sim.state('n3')?.commitIndex) < index && sim.now < 300_000 && sent.entries < 1_000_000) {
    if (writes < 40 && sim.now >= start + 5 * writes) {
      const ask = { kind: 'put', key: 'k', value: 'v', flags: 0 } as const;
      sim.inject('client', 'n1', { kind: 'Request', id: { session: null, seq: ++writes }, ask });
    }
    const { next } = sim;
    const message = next && 'message' in next && next.to === 'n3' ? next.message : undefined;
    const count = message?.kind === 'AppendEntries' ? message.entries.length : 0;
    sent.entries += count;
    sent.largest = Math.max(sent.largest, count);
    sent.hasSnapshot ||= message?.kind === 'InstallSnapshot';
    if (!sim.step() || sim.failure) break;
  }
  expect(sim.failure).toBeUndefined();
  expect(sim.state('n3')?.commitIndex).toBeGreaterThanOrEqual(index);
  return { ...sent, ms: sim.now - start, leader: sim.state('n1') };
}

test.for([{}, { delay: 40 }, { wrong: 2_000 }, { shared: 20_000, delay: 40 }, { isTable: true, delay: 20 }])(
  'ten times the missed entries cost at most 15 times as many sent entries (%j)',
  async (options) => {
    const [few, many] = [await repair({ ...options, missed: 500 }), await repair(options)];
    expect(many.entries).toBeLessThanOrEqual(15 * few.entries);
    expect(many.ms).toBeLessThan(2_000);
  },
);

test('the cost does not depend on the entries that both nodes have', async () => {
  expect((await repair({ shared: 20_000, delay: 40 })).entries).toBe((await repair({ delay: 40 })).entries);
});

test('a message at a table has at most 16 kB of entries', async () => {
  expect((await repair({ isTable: true })).largest).toBe(163);
});

test.for([500, 2_000].flatMap((compacted) => [-1, 0, 1, 2].map((after) => ({ compacted, after }))))(
  'a follower whose log ends $after entries after the snapshot at $compacted receives it only if it needs it',
  async ({ compacted, after }) => {
    const { hasSnapshot, ms } = await repair({ compacted, shared: compacted + after, delay: 40 });
    expect(hasSnapshot).toBe(after < 0);
    expect(ms).toBeLessThan(2_000);
  },
);

/** These leaders begin at the first entry, so they receive no refusal. They then send one entry at a time. */
const slowVariants = ['sends-its-whole-log-one-by-one.ts', 'starts-after-its-commit-index.ts'];

test.for(listFolder(variants))('the variant %s catches up with 5,000 missed entries', async (file) => {
  const { ms } = await repair({ file, delay: 10 });
  expect(ms).toBeLessThan(slowVariants.includes(file) ? 300_000 : 2_000);
});

test('the status of a leader names a follower that is far behind', async () => {
  const { leader } = await repair({});
  expect(leader && describe(leader).lagging).toBe('n2=0');
});

type Pipelining = Leader & { unsent?: Record<string, number> };

/** Sends each entry once, until a refusal arrives. It counts the sent entries in its own field, so `nextIndex` stays behind. */
const withPipeline = (plain: Replication): Replication => ({
  ...plain,
  sendEntries(state, peer, world) {
    const role = state.role as Pipelining;
    plain.sendEntries({ ...state, role: { ...role, nextIndex: { ...role.nextIndex, ...role.unsent } } }, peer, world);
    if (role.matchIndex[peer]) role.unsent = { ...role.unsent, [peer]: state.log.length + 1 };
  },
  onAppendEntriesReply(state, from, message, world) {
    if (!message.success) delete (state.role as Pipelining).unsent?.[from];
    plain.onAppendEntriesReply(state, from, message, world);
  },
});

test('a leader that sends ahead of its nextIndex repairs a follower after a lost message', async () => {
  const stages = await loadStages(toUrls({ ...referenceLineup, ...mainPathFiles }));
  const node = deployStages({ ...stages, replication: withPipeline(stages.replication) });
  const saved = { n1: { currentTerm: 1, log: entries(1, 1) }, n3: { currentTerm: 1 } };
  const sim = simulate<Raft>({ seed: 1, nodes: { n1: node, n2: node, n3: node }, saved });
  sim.crash('n2');
  sim.run({ until: 3_000 });
  sim.crash('n3');
  const ask = { kind: 'put', key: 'k', value: 'v', flags: 0 } as const;
  sim.inject('client', 'n1', { kind: 'Request', id: { session: null, seq: 1 }, ask });
  sim.run({ until: 3_100 });
  sim.restart('n3');
  sim.run({ until: 5_000 });
  expect(sim.state('n3')?.log.at(-1)?.command).toMatchObject({ write: ask });
});
