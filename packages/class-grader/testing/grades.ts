/** Creates grades for tests that need no sandbox. */
import type { Grade } from '@weekend/workshop/grade';

/** Returns a grade of the election stage with one failure, whose texts contain the file's path. */
export const gradeWithPoints = (file: string, earned: number): Grade => ({
  stage: 'election',
  submission: file,
  passed: false,
  points: { earned, possible: 100 },
  compiles: true,
  milestones: [
    {
      id: 'majority',
      title: 'A majority',
      passed: false,
      points: 100 - earned,
      ms: 1,
      failure: {
        kind: 'threw',
        rule: '',
        message: `${file} threw`,
        story: [],
        hint: '',
        replay: `npx weekend replay election --submission ${file}`,
      },
    },
  ],
  ms: 1,
});
