import { expect, test } from 'vitest';
import { importReference, load, play } from '../../testing/scenes.ts';
import { playScene } from './play.ts';

function fail(thrown: unknown): never {
  throw thrown;
}

const wrongSplits: [name: string, split: () => unknown][] = [
  ['throws an error', () => fail(new TypeError('wrong'))],
  ['throws no error object', () => fail(null)],
  ['returns a value that the scene cannot read', () => 7],
];

test.for(wrongSplits)('leaves out a scene in which the student’s code %s', async ([, split]) => {
  const scenes = await play('secret-sharing', { ...(await load('secret-sharing', 'secret-sharing.ts')), split });
  const milestones = scenes.map(({ milestone }) => milestone);
  expect(milestones).toContain('bytes');
  expect(milestones).not.toContain('perfect-secrecy');
});

test('throws an error that also occurs without the student’s code', async () => {
  const importOnlyElection = (stage: string): Promise<object> =>
    stage === 'election' ? importReference(stage) : Promise.reject(new Error('missing module'));
  const scenes = playScene('election', await load('election', 'election.ts'), importOnlyElection, 'majority');
  await expect(scenes.next()).rejects.toThrow('missing module');
});
