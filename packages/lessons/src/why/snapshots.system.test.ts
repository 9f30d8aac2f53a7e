/** Tests `why` with the files of stage 07. */
import { listFolder } from '@weekend/grading/list-folder';
import { notWritten } from '@weekend/protocol';
import type { Snapshots } from '@weekend/raft';
import { expect, test } from 'vitest';
import { loadHandlers, references, solutionUrl } from '../../testing/solutions.ts';
import { tellWhy, type Why, why } from './why.ts';

const snapshots = (await loadHandlers('snapshots')) as Snapshots;

const search = (handlers: object, checkpoint?: object): Promise<Why> =>
  why({ stage: 'snapshots', handlers, checkpoint, references: { ...references, snapshots }, calls: 3_000 });

const filesIn = (folder: string): string[] =>
  listFolder(solutionUrl('snapshots', folder)).map((name) => `${folder}/${name}`);

test.each(['snapshots.ts', ...filesIn('variants')])('%s does no harm', async (path) => {
  expect((await search(await loadHandlers('snapshots', path))).run?.moves).toBeUndefined();
});

test.each(filesIn('checkpoints'))('%s does no harm at its own step', async (path) => {
  const checkpoint = await loadHandlers('snapshots', path);
  expect((await search(checkpoint, checkpoint)).run?.moves).toBeUndefined();
});

test('a node that restores no data loses it in a restart, also in a half-written file', async () => {
  const onRestored: Snapshots['onRestored'] = (state, { lastIndex }) => {
    state.lastApplied = lastIndex;
    state.commitIndex = lastIndex;
  };
  const result = await search({ ...snapshots, onRestored, sendSnapshot: () => notWritten('sendSnapshot') }, snapshots);
  const { story, harm, decision } = tellWhy(result, 'en');
  expect(story.map(({ text }) => text).slice(-2)).toEqual([
    'n1 finishes writing a snapshot.',
    'n1 crashes and restarts.',
  ]);
  expect(harm).toBe('After entry 2, the store of n1 contained {x=A}. At the same entry, it now contains {}.');
  expect(decision).toContain('`onRestored`');
  expect(JSON.stringify(tellWhy(result, 'ja'))).not.toMatch(/undefined|\{\w+\}/);
});
