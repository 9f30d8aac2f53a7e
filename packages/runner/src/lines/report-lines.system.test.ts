import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { findMutants } from '@weekend/grading/mutants';
import { checkpointFile, findStage, referenceFile } from '@weekend/workshop/stages';
import { readStepOutlines } from '@weekend/workshop/task';
import { submission } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { gradeSubmission } from '../grade/grade-submission.ts';

const checkpoint = readFileSync(
  new URL('../../../../solutions/04-log-replication/main-path.ts', import.meta.url),
  'utf8',
);

test.for([
  ['its callee', /(leaderCommit: .*\s+\}\);)/, '$1 state.role.nextIndex[peer] = lastIndex(state.log) + 1;', false],
  ['the function itself', /(logReplication\.sendEntries\(.*)/, 'state.role.nextIndex[from] += 1; $1', true],
] as const)('the blame of a function with a mistake in %s', async ([, place, mistake, passes]) => {
  const file = submission(checkpoint.replace(place, mistake));
  const { milestones } = await gradeSubmission({
    stage: findStage('log-replication'),
    file,
    milestone: 'repairs-logs',
  });
  expect(milestones[0]?.failure?.blamed).toMatchObject({ functions: ['onAppendEntriesReply'], passes });
});

test('the failure of a begun step gets the blame, although an earlier step fails too', async () => {
  const stage = findStage('election');
  const [before, right] = [2, 3].map((step) => readFileSync(checkpointFile(stage, step), 'utf8')) as [string, string];
  const file = submission(right.replace('state.votedFor = null;', '').replace('state.votedFor = from;', ''));
  const start = { steps: readStepOutlines(stage), step: 3, text: before, latest: before };
  const { milestones } = await gradeSubmission({ stage, file, start, randomOptions: { seeds: 1 } });
  expect(milestones[0]?.passed).toBe(false);
  expect(milestones.filter(({ failure }) => failure?.blamed).map(({ id }) => id)).toEqual(['one-vote-a-term']);
});

test('a student’s own design gets values, but no function of a solution', async () => {
  const stage = findStage('own-raft');
  const [{ file, milestone } = expect.fail()] = findMutants(dirname(referenceFile(stage)));
  const { milestones } = await gradeSubmission({ stage, file, milestone });
  expect(milestones[0]?.failure?.values?.rows.length).toBeGreaterThan(0);
  expect(milestones[0]?.failure?.blamed).toBeUndefined();
});

test('a call of stage 09 lists its messages, although the node sends them after the call', async () => {
  const stage = findStage('gossip');
  const mutants = findMutants(dirname(referenceFile(stage)));
  const { file, milestone } = mutants.find(({ name }) => name === 'any-ack-will-do') ?? expect.fail();
  const { milestones } = await gradeSubmission({ stage, file, milestone, calls: true });
  const calls = milestones[0]?.failure?.calls ?? [];
  expect(calls.slice(0, 2).map(({ name, outcome }) => [name, outcome?.effects])).toEqual([
    ['onProbe', [{ to: 'n2', message: { kind: 'ping', sequence: 1 } }]],
    ['selectUpdates', []],
  ]);
});
