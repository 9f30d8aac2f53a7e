/** Tests `why` with files that are not finished, and with mistakes that once misled it. */

import { listFolder } from '@weekend/grading/list-folder';
import { withChanges } from '@weekend/protocol';
import { type Election, type KeyValue, lastIndex, type Replication } from '@weekend/raft';
import { expect, test } from 'vitest';
import { loadHandlers, references, solutionUrl } from '../../testing/solutions.ts';
import { replay } from '../game/game.ts';
import { parseMoves } from '../game/moves.ts';
import { type RaftStage, raftStages } from '../game/stages.ts';
import { costOf } from '../search/shorten.ts';
import { tellWhy, type Why, why } from './why.ts';

const calls = 15_000;

const checkpointOf = (stage: RaftStage, step: number): Promise<object> =>
  loadHandlers(stage, `checkpoints/step-${step}.ts`);

/** Runs `why` with the checkpoint of a step, in which `change` replaces some handlers. */
async function whyAfter<Stage>(stage: RaftStage, step: number, change: (own: Stage) => Partial<Stage>): Promise<Why> {
  const checkpoint = await checkpointOf(stage, step);
  const handlers = { ...checkpoint, ...change(checkpoint as Stage) };
  return why({ stage, handlers, references, checkpoint, calls: 150_000 });
}

test('an election that is not saved leads to two leaders, before the votes are written', async () => {
  const result = await whyAfter<Election>('election', 2, (own) => ({
    onElectionTimeout: (state, world) => own.onElectionTimeout(state, withChanges(world, { save: () => {} })),
  }));
  expect(result.run).toMatchObject({ harm: { kind: 'two-leaders' }, decision: { handler: 'onElectionTimeout' } });
  expect(tellWhy(result, 'en').notes.join()).toContain('`onRequestVote` and `onRequestVoteReply`');
});

test.each([2, 6])('a follower that does not save its entries in step %i loses a write', async (step) => {
  const checkpoint = (await checkpointOf('log-replication', step)) as Replication;
  const handlers: Replication = {
    ...checkpoint,
    onAppendEntries: (state, from, message, world) =>
      checkpoint.onAppendEntries(state, from, message, withChanges(world, { save: () => {} })),
  };
  const mistake = { id: 'acknowledged-but-not-saved', values: {} };
  const request = { handlers, references, checkpoint, calls, milestone: 'consistency-check', mistake };
  const { run } = await why({ stage: 'log-replication', ...request });
  expect(run).toMatchObject({ harm: { kind: 'lost-write' }, decision: { handler: 'onAppendEntries' } });
});

test('a wrong matchIndex loses data, before the commit rule is written', async () => {
  const result = await whyAfter<Replication>('log-replication', 5, (own) => ({
    onAppendEntriesReply: (state, from, message, world) =>
      own.onAppendEntriesReply(state, from, { ...message, success: true, matchIndex: lastIndex(state.log) }, world),
  }));
  expect(result).toMatchObject({ hasLaterRule: true, run: { decision: { handler: 'onAppendEntriesReply' } } });
  expect(['lost-write', 'different-data']).toContain(result.run?.harm.kind);
});

test('a key that is not stored is a lost write, before the replies are written', async () => {
  const result = await whyAfter<KeyValue>('kv-store', 1, () => ({ apply: () => {} }));
  expect(result.run).toMatchObject({ harm: { kind: 'lost-write' }, decision: { handler: 'apply' } });
});

test('the harm that a later step repairs does not count', async () => {
  const handlers = await checkpointOf('election', 3);
  const request = { stage: 'election', handlers, references, calls } as const;
  expect((await why({ ...request, checkpoint: handlers })).source).toBe('none');
  expect((await why({ ...request, checkpoint: await checkpointOf('election', 4) })).run?.harm.kind).toBe('lost-write');
});

test.each(raftStages)('the reference of %s does no harm, whichever checkpoint it is compared with', async (stage) => {
  const handlers = await loadHandlers(stage);
  for (const name of listFolder(solutionUrl(stage, 'checkpoints'))) {
    const checkpoint = await loadHandlers(stage, `checkpoints/${name}`);
    expect((await why({ stage, handlers, references, checkpoint, calls: 4000 })).run, name).toBeUndefined();
  }
});

test('a confirmation of an older term is blamed on its handler', async () => {
  const { keyValue } = references;
  const handlers: KeyValue = {
    ...keyValue,
    onConfirmLeaderReply: (state, from, message, world) =>
      keyValue.onConfirmLeaderReply(state, from, { ...message, term: state.currentTerm }, world),
  };
  const checkpoint = await checkpointOf('kv-store', 5);
  const { run } = await why({ stage: 'kv-store', handlers, references, checkpoint, calls });
  expect(run).toMatchObject({ harm: { kind: 'stale-read' }, decision: { handler: 'onConfirmLeaderReply' } });
});

test('a run ends early if each reply causes another message', () => {
  const replication: Replication = {
    ...references.replication,
    onAppendEntriesReply: (state, from, _message, world) => references.replication.sendEntries(state, from, world),
  };
  const game = replay({ ...references, replication }, { size: 5, seed: 1 }, parseMoves('calm'));
  expect(costOf(game)).toBeLessThan(12_000);
});
