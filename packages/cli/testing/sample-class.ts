/** Invents a class on a board, for the tests of the mentor's page and for its picture. */

import { join, type Report, sendReport } from '@weekend/progress-board/member';
import type { Board, Curriculum } from '@weekend/progress-board/server';
import type { BoardLogin } from '@weekend/workshop/workspace/board-login';

/** The students of one step: the number of the stage and of the step, how many they are, and how many of them are stuck. */
export type Crowd = readonly [stage: string, step: number, count: number, stuck?: number];

/** A class of 40 on Saturday afternoon. */
export const saturday: readonly Crowd[] = [
  ['02', 2, 1],
  ['03', 2, 2],
  ['03', 3, 5, 1],
  ['03', 4, 4],
  ['03', 5, 12, 4],
  ['03', 6, 6],
  ['03', 7, 2],
  ['04', 1, 4],
  ['04', 2, 3, 1],
  ['04', 3, 1],
];

const givenNames =
  'Aki Ben Chloe Dev Elena Farid Grace Haruto Ines Jonas Kavya Leo Mei Noah Olga Pablo Rin Sara Tariq Yuna'.split(' ');
const familyNames =
  'Sato Okafor Martin Patel Rossi Khan Kim Tanaka Silva Weber Nguyen Cohen Chen Brown Novak Garcia Mori Berg Ali Park Diaz'.split(
    ' ',
  );
const problems = ['breaks-rule', undefined, 'crashes', 'breaks-rule', 'does-not-load'] as const;

export async function fillBoard(
  { port, code }: Board,
  curriculum: Curriculum,
  crowds: readonly Crowd[],
): Promise<BoardLogin[]> {
  const members: BoardLogin[] = [];
  for (const [stage, step, count, stuck = 0] of crowds) {
    for (let i = 0; i < count; i++) {
      const n = members.length;
      const name = `${givenNames[n % givenNames.length]} ${familyNames[n % familyNames.length]}`;
      const member = await join(`http://127.0.0.1:${port}`, code, name);
      const minutes = i < stuck ? 21 + ((n * 7) % 29) : (n * 5) % 14;
      const problem = problems[n % (i < stuck ? 5 : 13)];
      await sendReport(
        member,
        { ...reportIn(curriculum, stage, step, minutes), ...(problem && { problem }) },
        [60_000],
      );
      members.push(member);
    }
  }
  return members;
}

/** Returns the first report of a student who has passed the main path up to this step. */
export function reportIn(curriculum: Curriculum, stageNumber: string, step: number, minutes: number): Report {
  const passed: Record<string, string[]> = {};
  for (const { stage, number, milestones, steps = [] } of curriculum) {
    if (number === stageNumber) {
      passed[stage] = steps.slice(0, step - 1).flatMap((each) => each.milestones);
      const milestone = steps[step - 1]?.milestones[0] ?? 'ending';
      return { number: 1, passed, on: { stage, milestone, forMs: minutes * 60_000 } };
    }
    passed[stage] = milestones.flatMap(({ id, goingFurther }) => (goingFurther ? [] : id));
  }
  throw new Error(`The course has no stage ${stageNumber}.`);
}
