/**
 * Creates the `result.json` of Classroom 50, the open-source successor of GitHub Classroom. Its runner describes the submission
 * in environment variables: https://github.com/foundation50/classroom50/wiki/Advanced-Autograding
 */
import { formatMark } from '../course-mark.ts';
import type { TestResults } from './milestone-tests.ts';

export function classroomResult({ mark, tests, remarks }: TestResults): object {
  const { CLASSROOM, ASSIGNMENT, SUBMISSION_TAG, COMMIT_URL, RELEASE_URL, REVIEW_URL } = process.env;
  // The result has no text of its own, so the remarks stand where the student looks first.
  const first = tests.find(({ passed }) => !passed) ?? tests[0];
  return {
    schema: 'classroom50/result/v1',
    classroom: CLASSROOM ?? '',
    assignment: ASSIGNMENT ?? '',
    submission: SUBMISSION_TAG ?? '',
    commit: COMMIT_URL ?? '',
    release: RELEASE_URL ?? '',
    review: REVIEW_URL || COMMIT_URL || '',
    datetime: new Date().toISOString().replace(/\.\d+Z$/, 'Z'),
    // The runner accepts only whole numbers. They are too coarse for a small scale, so a mark becomes a percentage.
    score: Math.round((100 * (mark.value ?? 0)) / mark.scale),
    'max-score': 100,
    tests: tests.map(({ name, passed, earned, possible, output }, i) => ({
      'test-name': name,
      passed,
      score: earned,
      'max-score': possible,
      output: tests[i] === first ? [output, ...remarks, formatMark(mark)].join('\n\n').trim() : output,
    })),
  };
}
