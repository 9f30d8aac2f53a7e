/** Tests that the tables of points agree with what the tests of the mutants and variants show. Grades nothing. */
import { findStage } from '@weekend/grading/stages';
import { describe, expect, test } from 'vitest';
import { gradedFiles, type PointsRow, parseLine, readPoints } from './points.ts';
import { builtInStages, stages } from './stages.ts';

describe.each(builtInStages)('points.txt of $name', (stage) => {
  const rows = [...readPoints(stage).values()].map(parseLine);

  test('has a line for each file. `npm run mutants -- STAGE --points --new` adds the missing ones', () => {
    expect(rows.map(({ file }) => file)).toEqual(gradedFiles(stage));
  });

  test('each file has the points of the milestones that its line does not list', () => {
    const worth: Record<string, number> = findStage(stage.name)?.points ?? {};
    const missed = ({ failed, unwritten }: PointsRow) =>
      [...failed, ...unwritten].reduce((sum, id) => sum + (worth[id] ?? 0), 0);
    expect(rows.filter((row) => row.points !== 100 - missed(row))).toEqual([]);
  });

  test('each variant has 100 points, and each mutant fails in the milestone of its folder', () => {
    const isWrong = ({ file, points, failed }: (typeof rows)[number]) =>
      file.startsWith('variants/') ? points !== 100 : !failed.includes(file.split('/')[1] ?? '');
    expect(rows.filter(isWrong)).toEqual([]);
  });
});

test('a safe design loses at most one milestone', () => {
  const designs = stages.flatMap((stage) =>
    [...readPoints(stage).values()].filter((line) => /\/(design|safe)-/.test(line)),
  );
  expect(designs).not.toEqual([]);
  const failedMilestones = (line: string) =>
    parseLine(line).failed.filter((id) => !/^(pre-vote|fast-backtracking)/.test(id));
  expect(designs.filter((line) => failedMilestones(line).length > 1)).toEqual([]);
});
