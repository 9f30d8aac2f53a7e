/** Tests whole clusters in the simulation, and that the simulation finds known mistakes. */

import { dirname, join } from 'node:path';
import { membersAt, raftNode, type Stages } from '@weekend/raft';
import { deployStages } from '@weekend/raft/deploy';
import { mainPathFiles } from '@weekend/workshop/testing/main-path-files';
import { describe, expect, test, vi } from 'vitest';
import { loadSoftware } from '../../src/simulation/load-software.ts';
import { type Plan, planOf } from '../../src/simulation/plan.ts';
import { referenceLineup } from '../../src/simulation/reference-lineup.ts';
import type { Software } from '../../src/simulation/run-context.ts';
import { runPlan } from '../../src/simulation/run-plan.ts';
import { mistakes, withMistake } from './early-send-mistakes.ts';
import { powerFailurePlan } from './power-failure-plan.ts';
import { fault, planWith, references, seeds, withHandlers } from './scripted-runs.ts';
import { tableMix, tablePlan } from './table-mix.ts';
import { variantMix } from './variant-mix.ts';

async function expectPass(plan: Plan, software = references) {
  const result = await runPlan(plan, software);
  expect(result.problem ?? result.excess, `seed ${plan.seed}`).toBeUndefined();
  expect(result.acknowledgedWrites).toBeGreaterThan(10);
  return result;
}

test('the references pass', async () => {
  for (const seed of seeds(process.env.CI ? 60 : 10)) await expectPass(planOf(seed));
});

test('mixes of variants are safe and make progress', async () => {
  for (const seed of seeds(process.env.CI ? 15 : 3))
    expect((await runPlan(planOf(seed), await loadSoftware(variantMix(seed)))).problem, `seed ${seed}`).toBeUndefined();
});

test('tables on which each node has other correct files are safe and make progress', async () => {
  for (const seed of seeds(process.env.CI ? 12 : 4))
    expect((await runPlan(tablePlan(seed), await tableMix(seed))).problem, `seed ${seed}`).toBeUndefined();
});

test('the files of the main path pass', async () => {
  const software = await loadSoftware({ ...referenceLineup, ...mainPathFiles });
  for (const seed of seeds(4)) expect((await runPlan(planOf(seed), software)).problem, `seed ${seed}`).toBeUndefined();
});

test('a seed gives the same run again, and restores the globals', async () => {
  const globals = () => [setTimeout, Math.random, performance.now, Response];
  const before = globals();
  expect(await runPlan(planOf(3), references)).toEqual(await runPlan(planOf(3), references));
  expect(globals()).toEqual(before);
});

test('another node leads within 3 seconds after the disk of the leader has stalled', async () => {
  const { events } = await expectPass(planWith(3, fault(1_000, 'stalled-disk', 'leader')));
  expect(events.find(({ kind, at }) => kind === 'elected' && at > 1_000)?.at).toBeLessThan(4_000);
});

test.each([
  ['deaf', 3],
  ['partial-cut', 5],
] as const)(
  'another node leads within 3 seconds after the leader is %s, with and without stage 08',
  async (kind, nodes) => {
    for (const hasMembership of [true, false]) {
      const { events } = await expectPass({
        ...planWith(nodes, fault(1_000, kind, 'leader')),
        hasMembership,
        duration: 6_000,
      });
      const [cut, elected] = events.filter(({ at }) => at >= 1_000);
      expect(elected).toMatchObject({ kind: 'elected', nodes: expect.not.arrayContaining([...(cut?.nodes ?? [])]) });
      expect(elected?.at).toBeLessThan(4_000);
    }
  },
);

test('the leader of two voters stays, so that it can replace the other one', async () => {
  const plan = { ...planWith(2, fault(1_000, 'crash', 1, 3_000)), duration: 4_500 };
  const software = withHandlers('election', {
    onElectionTimeout: (state, world) =>
      state.me === 'n1' ? references.stages.election.onElectionTimeout(state, world) : undefined,
  });
  expect((await expectPass(plan, software)).nodes.n1).toMatchObject({ role: 'leader', term: 1 });
});

test('removed nodes that keep running cause no election', async () => {
  const plan = { ...planWith(5, fault(1_000, 'remove', 0), fault(3_000, 'remove', 0)), duration: 5_000 };
  const software = withHandlers('election', {
    // Makes n5 the first leader, so that the removed nodes are followers.
    onElectionTimeout(state, world) {
      if (state.currentTerm > 0 || state.me === 'n5') references.stages.election.onElectionTimeout(state, world);
    },
  });
  const { nodes } = await expectPass({ ...plan, keepsRemovedNodes: true }, software);
  expect(nodes.n5).toMatchObject({ role: 'leader', term: 1, voters: 'n3,n4,n5' });
});

test('a leader that broadcasts each commit removes itself while two followers are down', async () => {
  const { election, replication } = (await loadSoftware({ ...referenceLineup, ...mainPathFiles })).stages;
  let broadcasts = 0;
  const stages: Stages = {
    ...references.stages,
    election: {
      ...election,
      // Makes n5 the first leader, and leaves the later elections to all nodes.
      onElectionTimeout(state, world) {
        if (state.currentTerm > 0 || state.me === 'n5') election.onElectionTimeout(state, world);
      },
    },
    replication: {
      ...replication,
      onAppendEntriesReply(state, from, message, world) {
        const before = state.commitIndex;
        replication.onAppendEntriesReply(state, from, message, world);
        if (state.commitIndex === before) return;
        if (!membersAt(state).members.voters.includes(state.me)) broadcasts++;
        for (const peer of state.peers) replication.sendEntries(state, peer, world);
      },
    },
  };
  const crashes = [0, 1].map((node) => fault(900 + node, 'crash', node, 1_000));
  await expectPass(planWith(5, ...crashes, fault(1_000, 'remove', 'leader')), { ...references, stages });
  expect(broadcasts).toBeGreaterThan(0);
  expect(broadcasts).toBeLessThan(1_000);
});

test('a removed node stops its elections, even if the leader joined after the removal', async () => {
  await expectPass(planOf(29_227), references);
});

test('a node with the flags of another cluster keeps its voters', async () => {
  const { events } = await expectPass(planWith(3, fault(1_000, 'other-flags', 0), fault(2_000, 'other-flags', 1)));
  expect(events.map(({ kind }) => kind)).toContain('other-flags');
});

test.each(['log-replication', 'variants/goes-back-by-one', 'variants/starts-over-after-a-refusal'])(
  'after 100,000 writes, %s repairs a log without reading the compacted entries',
  async (name) => {
    const file = join(dirname(referenceLineup['log-replication'] ?? ''), `${name}.ts`);
    const plan = { ...planWith(3, fault(500, 'crash', 2, 1_500)), hasSnapshots: true, firstIndex: 100_000 };
    const { excess, problem } = await runPlan(
      plan,
      await loadSoftware({ ...referenceLineup, 'log-replication': file }),
    );
    expect([problem, excess?.kind === 'compacted']).toEqual([undefined, false]);
  },
);

test('a hundred large lists cause no election, and a cut-off node fails its blocking query', async () => {
  for (const seed of seeds(3))
    await expectPass({ ...planWith(3), seed, duration: 500, holdTimeout: 1_000, probes: ['isolation', 'readers'] });
});

test('a timeout factor stretches the election, but not the life of a session', async () => {
  const change: Software['change'] = () => ({ protocol: deployStages(references.stages, { timeoutFactor: 10 }) });
  const plan: Plan = { ...planWith(1), duration: 4_000, holdTimeout: 7_000, probes: ['expiry'] };
  const { events } = await expectPass(plan, { ...references, change });
  expect(events[0]?.at).toBeGreaterThanOrEqual(1_500);
});

test('finds a key-value store whose repeated read reuses its round', async () => {
  const file = join(
    dirname(referenceLineup['kv-store'] ?? ''),
    'mutants/confirmed-reads/repeated-read-reuses-its-round.ts',
  );
  const software = await loadSoftware({ ...referenceLineup, 'kv-store': file });
  let problem: unknown;
  for (const seed of seeds(30))
    problem ??= (await runPlan({ ...planWith(3), seed, duration: 300, probes: ['isolation'] }, software)).problem?.kind;
  expect(problem).toBe('read-without-majority');
});

test('finds a follower that answers a consistent read from its own keys', async () => {
  const software = withHandlers('keyValue', {
    onRequest(state, from, request, world, propose) {
      const isLocal = request.ask.kind === 'get' && state.role.kind !== 'leader';
      const ask = isLocal ? ({ ...request.ask, mode: 'stale' } as const) : request.ask;
      references.stages.keyValue.onRequest(state, from, { ...request, ask }, world, propose);
    },
  });
  const plan: Plan = { ...planWith(3, fault(1_000, 'partition', 0)), keys: 1, requests: ['write', 'read'] };
  expect((await runPlan({ ...plan, duration: 6_000 }, software)).problem?.kind).toBe('not-linearizable');
});

test('after a fail-over, the first transaction works, and the dead node costs little', async () => {
  const plan = planWith(3, fault(600, 'crash', 'leader'));
  await expectPass(plan);
  const change = () => ({ protocol: raftNode({ ...references.stages, snapshots: undefined }) });
  expect((await runPlan(plan, { ...references, change })).excess?.kind).toBe('sent');
});

test('an added node that restarts alone leads, also if its stage steps down for old configurations', async () => {
  const software = withHandlers('membership', {
    onMembersCommitted(state, { voters }) {
      if (state.role.kind === 'leader' && !voters.includes(state.me)) state.role = { kind: 'follower', leader: null };
    },
  });
  const { nodes } = await expectPass(
    planWith(1, fault(400, 'add', 0), fault(1_200, 'remove', 0), fault(2_500, 'crash', 0, 1)),
    software,
  );
  expect(nodes).toEqual({ n2: expect.objectContaining({ role: 'leader', voters: 'n2' }) });
});

test('a node that has missed two additions forms a majority with the new nodes', async () => {
  const additions = [fault(500, 'crash', 2, 2_300), fault(600, 'add', 0), fault(1_600, 'add', 0)];
  const { events } = await expectPass(planWith(3, ...additions, fault(2_600, 'crash', 0), fault(2_600, 'crash', 1)));
  expect(events.find(({ kind }) => kind === 'healed')?.nodes).toEqual(['n3', 'n4', 'n5']);
});

test('an idle cluster adds a node, also if stage 05 appends nothing after an election', async () => {
  const plan = { ...planWith(1, fault(500, 'add', 0), fault(1_500, 'add', 0)), clients: 0 };
  const { nodes } = await expectPass(plan, withHandlers('keyValue', { onElected() {} }));
  expect(nodes.n1?.voters).toBe('n1,n2,n3');
});

test.each(['empty-disk', 'old-disk'] as const)('%s: the node stays out until it is replaced', async (kind) => {
  const { events } = await expectPass(planWith(3, fault(1_000, kind, 0)));
  expect(events.map((event) => event.kind)).toEqual(expect.arrayContaining([kind, 'replace']));
});

test('a leader that changes its role in place is deposed', async () => {
  const software = withHandlers('election', {
    onNewerTerm(state, term, world) {
      const { role } = state;
      references.stages.election.onNewerTerm(state, term, world);
      state.role = Object.assign(role, state.role);
    },
  });
  const onDeposed = vi.fn(references.stages.keyValue.onDeposed);
  const stages = { ...software.stages, keyValue: { ...references.stages.keyValue, onDeposed } };
  await expectPass(planWith(3, fault(1_000, 'partition', 'leader', 1_000)), { ...software, stages });
  expect(onDeposed).toHaveBeenCalled();
});

test.each([
  ['refusals-say-minus-one', planWith(3, fault(1_000, 'crash', 0, 1_000))],
  ['safe-probes-without-entries', { ...planWith(3, fault(500, 'add', 0)), hasSnapshots: true, firstIndex: 100_000 }],
  ['silent-on-stale', planWith(2, fault(1_000, 'pause', 'leader', 500))],
])('the variant %s works with the other stages', async (name, plan) => {
  const file = join(dirname(referenceLineup['log-replication'] ?? ''), `variants/${name}.ts`);
  await expectPass(plan, await loadSoftware({ ...referenceLineup, 'log-replication': file }));
});

describe('one voter with a learner loses its power', () => {
  const software = withHandlers('membership', { onLearnerProgress() {} });

  /** The learner never becomes a voter, so a run without a mistake ends with `change-stuck`. */
  async function findProblem(mistake: Parameters<typeof withMistake>[0], tries: number) {
    const change: Software['change'] = ({ protocol }, sendNow) => ({
      protocol: withMistake(mistake)(protocol, sendNow),
    });
    for (const seed of seeds(tries)) {
      const { problem } = await runPlan(powerFailurePlan(2 * seed + 1, 8), { ...software, change });
      if (problem?.kind !== 'change-stuck') return problem?.kind;
    }
    return 'none';
  }

  test('the real runtime is safe', async () => {
    expect(await findProblem(() => [], 3)).toBe('none');
  });

  test.each(Object.entries(mistakes))('finds that %s', async (name, mistake) => {
    expect(await findProblem(mistake, 30)).toMatch(
      name.includes('term')
        ? /unsaved-term/
        : /lost-write|different-data|not-linearizable|wrong-|forgot-reply|unsaved-commit/,
    );
  });
});

test('a former leader that refuses the copy of a committed write does not make that write look refused', async () => {
  expect((await runPlan(planOf(704_185), references)).problem).toBeUndefined();
});
