/**
 * Creates the `result.json` of Classroom 50, the open-source successor of GitHub Classroom. Its runner describes the submission
 * in environment variables: https://github.com/foundation50/classroom50/wiki/Advanced-Autograding
 */
import type { Grade } from '@weekend/workshop/grade';
import { milestoneTests } from './milestone-tests.ts';

export function classroomResult(grades: readonly Grade[]): object {
  const { CLASSROOM, ASSIGNMENT, SUBMISSION_TAG, COMMIT_URL, RELEASE_URL, REVIEW_URL } = process.env;
  // For the runner, every failed test is a failure of the submission, even one without points.
  const tests = milestoneTests(grades).filter(({ passed, isOptional }) => passed || !isOptional);
  const sum = (field: 'earned' | 'possible') => tests.reduce((total, test) => total + test[field], 0);
  return {
    schema: 'classroom50/result/v1',
    classroom: CLASSROOM ?? '',
    assignment: ASSIGNMENT ?? '',
    submission: SUBMISSION_TAG ?? '',
    commit: COMMIT_URL ?? '',
    release: RELEASE_URL ?? '',
    review: REVIEW_URL || COMMIT_URL || '',
    datetime: new Date().toISOString().replace(/\.\d+Z$/, 'Z'),
    score: sum('earned'),
    'max-score': sum('possible'),
    tests: tests.map(({ name, passed, earned, possible, output }) => ({
      'test-name': name,
      passed,
      score: earned,
      'max-score': possible,
      output,
    })),
  };
}
