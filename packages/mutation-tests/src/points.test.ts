/** Tests that the tables of points agree with what the tests of the mutants and variants show. Grades nothing. */
import { describe, expect, test } from 'vitest';
import { gradedFiles, readPoints } from './points.ts';
import { stages } from './stages.ts';

describe.each(stages)('points.txt of $name', (stage) => {
  const rows = [...readPoints(stage).values()].map((line) => {
    const [file = '', points, ...rest] = line.split(' ');
    return { file, points: Number(points), failed: rest.filter((word) => !word.startsWith('note:')) };
  });

  test('has a line for each file. `npm run mutants -- STAGE --points --new` adds the missing ones', () => {
    expect(rows.map(({ file }) => file)).toEqual(gradedFiles(stage));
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
    line
      .split(' ')
      .slice(2)
      .filter((word) => !/^(note:|pre-vote|fast-backtracking)/.test(word));
  expect(designs.filter((line) => failedMilestones(line).length > 1)).toEqual([]);
});
