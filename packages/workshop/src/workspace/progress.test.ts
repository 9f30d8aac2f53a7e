/** Tests the progress file: its content, and files that are damaged or cannot be written. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { temporaryFolder } from '../../testing/submissions.ts';
import type { Grade } from '../grade.ts';
import { lastMistake, readProgress, recordGrade } from './progress.ts';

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

const progressFile = () => join(temporaryFolder(), '.weekend', 'progress.json');

test('stores a grade, and replaces it by a later one', () => {
  const file = progressFile();
  recordGrade(grade(true), file);
  recordGrade(grade(false), file);
  expect(readProgress(file)).toEqual({
    progress: {
      version: 1,
      stages: {
        election: {
          passed: false,
          points: { earned: 0, possible: 10 },
          milestones: { majority: 'failed' },
          shown: { id: 'majority', kind: 'broken' },
        },
      },
    },
  });
  expect(readdirSync(dirname(file))).toEqual(['lock', 'progress.json']);
});

test('keeps the mistake of a milestone until the next grade', () => {
  const file = progressFile();
  const mistake = { id: 'not-plain-data', values: { path: 'state.votes' } };
  const milestones = grade(false).milestones.map((result) => ({ ...result, failure: { ...failure, mistake } }));
  recordGrade({ ...grade(false), milestones }, file);
  expect(lastMistake('election', 'majority', file)).toEqual(mistake);
  recordGrade(grade(true), file);
  expect(lastMistake('election', 'majority', file)).toBeUndefined();
});

test('returns empty progress if there is no file', () => {
  expect(readProgress(progressFile())).toEqual({ progress: { version: 1, stages: {} } });
});

test.for([
  '',
  '{"version":1,"sta',
  'null',
  '[]',
  '{"version":2,"stages":{}}',
  '{"version":1,"stages":{"election":{}}}',
])('renames a damaged file (%s) and reports it', (text) => {
  const file = progressFile();
  mkdirSync(dirname(file));
  writeFileSync(file, text);
  const { progress, note } = readProgress(file);
  expect(progress.stages).toEqual({});
  expect(note).toContain('was renamed to');
  expect(readFileSync(`${file}.damaged`, 'utf8')).toBe(text);
  expect(existsSync(file)).toBe(false);
});

test('returns a note if the progress cannot be saved', () => {
  const file = progressFile();
  writeFileSync(dirname(file), 'a file where the folder should be');
  expect(recordGrade(grade(true), file)).toContain('Your progress was not saved');
});
