/** Tests that only a run's own flags and course say what counts. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createSmallClass, solution } from '../../testing/small-class.ts';
import { classCsv } from '../report/csv.ts';
import { classTable } from '../report/table.ts';

/** Creates a class with one student, who has 10 points in the election. */
function createClass() {
  const small = createSmallClass(['3']);
  small.write('class/ada/election.ts', solution(1));
  return { ...small, roster: small.write('roster.csv', 'Name,Login,Raft Weekend\nAda,ada,') };
}

test('a run that omits or changes the course or the seed of the gradebook is refused, and names them', async () => {
  const { roster, run, write } = createClass();
  const [course, copy] = [write('rules.yaml', 'stages: 3'), write('copy.yaml', 'stages: 3')];
  await run({ roster, course, seed: 77 });
  for (const flags of [{ course }, { course, seed: 5 }, { course: copy, seed: 77 }, { course: undefined, seed: 77 }])
    await expect(run(flags)).rejects.toThrow(`(--course ${course} --seed 77)`);
  expect((await run({ course, seed: 77 })).grade).toBe('10');
  expect([(await run({ course: copy, newCalculation: true })).grade, (await run()).grade]).toEqual(['10', '10']);
});

test('a look at one stage gives marks too, so other options need a confirmation', async () => {
  const { roster, run } = createClass();
  await run({ stage: ['9'], seed: 5 });
  await expect(run({ roster })).rejects.toThrow('--stage gossip --seed 5');
  expect(await run({ roster, newCalculation: true })).toMatchObject({
    grade: '10',
    text: expect.stringContaining('Seed: 1\n'),
  });
});

test('without a course and --stage, each submitted stage has points, but there is no total, mark or upload', async () => {
  const { write, run } = createSmallClass();
  write('class/Ada_1_assignsubmission_file/election.ts', solution(99));
  write('class/Ben_2_assignsubmission_file/gossip.ts', solution(0, 'gossip'));
  expect((await run()).feedback).toBeUndefined();
  const roster = write('roster.csv', 'Identifier,Full name,Grade\nParticipant 1,Ada,\nParticipant 2,Ben,');
  const { report, counted, grade, text } = await run({ roster });
  expect(report.students.map(({ points, mark, passed }) => [points, mark, passed])).toEqual([
    [undefined, undefined, true],
    [undefined, undefined, false],
  ]);
  expect(classTable(counted)).toMatch(/^student +03 election +09 gossip\nAda +100 +–\nBen +– +0$/);
  expect(classCsv(counted)).toContain('\r\nAda,,,100,');
  expect([grade, text]).toEqual([undefined, expect.stringMatching(/no marks.*--stage or in course.yaml/)]);
});

test('the stages that release 0.23.0 has remembered are only named', async () => {
  const { write, roster, run, result } = createClass();
  await run({ roster });
  const settings = JSON.parse(readFileSync(result('settings.json'), 'utf8'));
  write('class-graded/settings.json', JSON.stringify({ ...settings, stages: ['3'], usualStages: ['election'] }));
  await expect(run({ stage: [], newCalculation: true })).rejects.toThrow('(--stage election --seed 1)');
  expect((await run()).grade).toBe('10');
});
