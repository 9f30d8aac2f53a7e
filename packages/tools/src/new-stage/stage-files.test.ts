import { expect, test } from 'vitest';
import { createStageFiles } from './stage-files.ts';
import { parseStageName } from './stage-name.ts';

const create = (text: string) => createStageFiles(parseStageName(text));

const invalid = ['clock', '98', '9-a', '00-a', '100-a', '98-Clock', '98-2pc', '98-a--b', '98-a-', '98-a b', '98-../a'];

test.for([...invalid, '98-時計', '--force', `98-${'a'.repeat(41)}`])('%s is not a valid name', (text) => {
  expect(() => create(text)).toThrow(/is not a valid name.*npm run new-stage -- \d\d-/s);
});

test.each([
  ['03-election', /03-election already exists. Choose another name/],
  ['98-election', /03-election already exists. Choose another name/],
  ['03-unused-name', /03-election already exists. Choose another number, such as \d\d\./],
  ['99-unused-name', /99-own-raft already exists. Choose another number, such as \d\d\./],
  ['98-own-raft', /99-own-raft already exists. Choose another name/],
])('%s is in use', (text, message) => {
  expect(() => create(text)).toThrow(message);
});

test.for(['class', 'await', 'test', 'stages', 'en', 'sim', 'reference', 'constructor', 'main-path'])(
  'the code cannot use the name %s',
  (name) => {
    expect(() => create(`98-${name}`)).toThrow('already has a meaning');
  },
);

test('the files have no placeholder, and only the list of stages is outside the stage’s folders', () => {
  const files = create('98-unused-name');
  for (const { path, text } of files.slice(0, -1)) expect(text, path).not.toMatch(/\bNN\b|my.?stage|stage-template/i);
  expect(files.map(({ path }) => path).filter((path) => !path.includes('unused-name/'))).toEqual([
    'packages/grading/src/stages.ts',
  ]);
});
