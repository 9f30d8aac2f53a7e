/** Tests the progress file: its content, and files that are damaged or cannot be written. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { election } from '../../testing/submissions.ts';
import { createTestWorkspace, saveGraded } from '../../testing/test-workspace.ts';
import { hashTests } from '../files/code-hash.ts';
import type { Grade } from '../grade.ts';
import { readGrades } from './formats/progress-file.ts';
import { hashText } from './read-work.ts';
import { progressFile, setAsideDamagedProgress, viewStudent } from './student-store.ts';

const grade = (passed: boolean): Grade => ({
  stage: 'election',
  submission: 'exercises/03-election/election.ts',
  passed,
  points: { earned: passed ? 10 : 0, possible: 10 },
  compiles: true,
  milestones: [{ id: 'majority', title: 'A majority', passed, points: 10, ms: 1, ...(passed ? {} : { failure }) }],
  ms: 1,
});

const failure = { kind: 'broken', rule: '', message: '', story: [], replay: '', hint: '' } as const;

test('stores a grade, and replaces it by a later one', () => {
  const at = createTestWorkspace();
  saveGraded(at, grade(true));
  saveGraded(at, grade(false));
  expect(JSON.parse(readFileSync(progressFile(at.home), 'utf8'))).toEqual({
    version: 1,
    stages: {
      election: {
        passed: false,
        points: { earned: 0, possible: 10 },
        milestones: { majority: 'failed' },
        shown: { id: 'majority', kind: 'broken' },
        hash: hashText('written'),
        helpersHash: hashText(''),
        testsHash: hashTests(),
      },
    },
  });
  expect(readdirSync(at.home)).toEqual(['lock', 'passed', 'progress.json', 'steps']);
});

test('keeps the mistake of a milestone until the next grade', () => {
  const at = createTestWorkspace();
  const mistake = { id: 'not-plain-data', values: { path: 'state.votes' } };
  const milestones = grade(false).milestones.map((result) => ({ ...result, failure: { ...failure, mistake } }));
  saveGraded(at, { ...grade(false), milestones });
  expect(viewStudent(at).gradeOf(election)?.mistakes?.majority).toEqual(mistake);
  saveGraded(at, grade(true));
  expect(viewStudent(at).gradeOf(election)?.mistakes?.majority).toBeUndefined();
});

test('returns empty progress if there is no file', () => {
  const at = createTestWorkspace();
  expect([viewStudent(at).gradeOf(election), setAsideDamagedProgress(at.home)]).toEqual([undefined, undefined]);
});

test.for([
  '',
  '{"version":1,"sta',
  'null',
  '[]',
  '{"version":2,"stages":{}}',
  '{"version":1,"stages":{"election":{}}}',
])('renames a damaged file (%s) and reports it', (text) => {
  const at = createTestWorkspace();
  const file = progressFile(at.home);
  mkdirSync(at.home);
  writeFileSync(file, text);
  expect(viewStudent(at).gradeOf(election)).toBeUndefined();
  expect(setAsideDamagedProgress(at.home)).toContain('was renamed to');
  expect(readFileSync(`${file}.damaged`, 'utf8')).toBe(text);
  expect(existsSync(file)).toBe(false);
  writeFileSync(file, text);
  expect(saveGraded(at, grade(true))).toContain('was renamed to');
});

test('returns a note if the progress cannot be saved', () => {
  const at = createTestWorkspace();
  writeFileSync(at.home, 'a file where the folder should be');
  expect(saveGraded(at, grade(true))).toContain('Your progress was not saved');
});

test.for([
  ['election', { storms: 'random-faults' }],
  [
    'log-replication',
    { storms: 'random-faults', thrift: 'message-overhead', 'any-conversation': 'unordered-messages' },
  ],
  ['kv-store', { 'one-machine': 'same-state-machine', 'once-and-for-all': 'exactly-once' }],
  ['log-store', { tails: 'list-tails', order: 'save-order' }],
] as const)('converts the old ids of the milestones of %s, and keeps the other ids', ([name, newIds]) => {
  const { home } = createTestWorkspace();
  mkdirSync(home);
  for (const [oldId, newId] of Object.entries(newIds)) {
    const stored = { passed: false, points: { earned: 5, possible: 10 }, hash: hashText('written') };
    const milestones = { [oldId]: 'passed', other: 'failed' };
    writeFileSync(progressFile(home), JSON.stringify({ version: 1, stages: { [name]: { ...stored, milestones } } }));
    expect(readGrades(home)).toEqual({ [name]: { ...stored, milestones: { [newId]: 'passed', other: 'failed' } } });
  }
});
