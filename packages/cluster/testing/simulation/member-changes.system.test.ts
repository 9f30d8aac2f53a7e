/** Tests that simulated changes of the members find known mistakes. */
import type { Message } from '@weekend/raft';
import { expect, test } from 'vitest';
import type { Plan } from '../../src/simulation/plan.ts';
import type { Software } from '../../src/simulation/run-context.ts';
import { runPlan } from '../../src/simulation/run-plan.ts';
import { planWith, references, seeds, withHandlers } from './scripted-runs.ts';

/** Returns the first problem of runs in which the operator changes the members during faults. */
async function findOverlapProblem(software: Software) {
  const steps = seeds(6).map((number) => ({ kind: 'overlap', number }) as const);
  for (const seed of seeds(30)) {
    const { problem } = await runPlan({ ...planWith(5), seed, steps, duration: 1 }, software);
    if (problem) return problem.kind;
  }
  return undefined;
}

test('finds a leader that sends two unsaved changes of the members', async () => {
  const limit = (message: Message) => (message.kind === 'AppendEntries' ? { ...message, leaderCommit: 0 } : undefined);
  const change = () => ({ earlySends: { fields: ['log'], limit } });
  expect(await findOverlapProblem({ ...references, change })).toBe('unsaved-members');
});

test('finds a read that only one of four followers has confirmed', async () => {
  const software = withHandlers('keyValue', {
    onConfirmLeaderReply: (state, from, message, world) =>
      references.stages.keyValue.onConfirmLeaderReply({ ...state, peers: [from] }, from, message, world),
  });
  expect(await findOverlapProblem(software)).toBe('read-without-majority');
});

test('finds a leader that commits an entry of an earlier term', async () => {
  const software = withHandlers('replication', {
    onAppendEntriesReply(state, from, message, world) {
      const before = state.commitIndex;
      references.stages.replication.onAppendEntriesReply(state, from, message, world);
      const lastOld = state.log.findLastIndex(({ term }) => term < state.currentTerm) + 1;
      if (before < lastOld) state.commitIndex = Math.min(state.commitIndex, lastOld);
    },
  });
  expect(await findOverlapProblem(software)).toBe('commit-of-earlier-term');
});

/** Returns the first problem of runs that end with requests for changes of the members. */
async function findMemberProblem(change: NonNullable<Software['change']>) {
  for (const seed of seeds(60)) {
    const plan: Plan = { ...planWith(3), seed, duration: 1, probes: ['members'] };
    const { problem } = await runPlan(plan, { ...references, change });
    if (problem) return problem.kind;
  }
  return undefined;
}

test('finds a route that takes an uncommitted change of the members for a committed one', async () => {
  const problem = await findMemberProblem(({ gateway }) => ({
    gateway: (handle) =>
      gateway?.({ ...handle, description: () => ({ ...handle.description(), membersIndex: 0 }) }) ??
      expect.unreachable(),
  }));
  expect(problem).toBe('wrong-response');
});

test('finds a leader that stays for two voters that are not committed', async () => {
  const problem = await findMemberProblem(({ protocol }) => ({
    protocol: {
      ...protocol,
      onTimer(state, timer, world) {
        if (state.peers.length === 1) state.quorumRepliedAt = {};
        return protocol.onTimer(state, timer, world);
      },
    },
  }));
  expect(problem).toBe('majority-stuck');
});
