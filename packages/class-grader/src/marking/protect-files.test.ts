import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';
import { planRun } from './plan-run.ts';
import { protectFiles } from './protect-files.ts';

const inputs = {
  'in/ada/election.ts': '// work',
  'rules.yaml': 'stages: 3\n',
  'roster.csv': 'Name,Email\nada,ada@example.org\n',
};

const earlierTable = '\ufeffstudent,points,possible,name,login\r\nada,0,100,ada,ada\r\n';

/** Checks a run in a folder with these additional files. `link` is a symbolic link to this folder. */
async function checkRun(files: Record<string, string>, flags: Record<string, string> = {}): Promise<void> {
  const folder = temporaryFolder();
  symlinkSync(folder, join(folder, 'link'), 'junction');
  for (const [path, text] of Object.entries({ ...inputs, ...files })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  const paths = Object.entries({ out: 'out', course: 'rules.yaml', roster: 'roster.csv', ...flags });
  const options = Object.fromEntries(paths.map(([flag, path]) => [flag, join(folder, path)]));
  protectFiles(await planRun(join(folder, 'in'), options, '1.0.0'), options);
}

test.for(Object.keys(inputs))('no report replaces the input %s', async (path) => {
  await expect(checkRun({}, { csv: path })).rejects.toThrow('would replace');
  await expect(checkRun({}, { html: `link/${path}` })).rejects.toThrow('would replace');
});

test('the results folder cannot contain the submissions through a link', async () => {
  await expect(checkRun({}, { out: 'link' })).rejects.toThrow('contains the submissions');
});

test.for(['class.csv', 'class.html', 'class.json', 'mistakes.html', 'submissions/ada/a.ts', 'under-way/notes'])(
  'only a later run replaces %s',
  async (path) => {
    const files = { [`out/${path}`]: '{"students": []}' };
    await expect(checkRun(files)).rejects.toThrow('would overwrite your');
    await checkRun({ ...files, 'out/.lock': '' });
    await checkRun({ ...files, 'out/class.json': '{"students": [], "stages": []}' });
  },
);

test.for(['out/class.csv', 'in/marks.csv'])('--csv replaces only an earlier table in %s', async (csv) => {
  await expect(checkRun({ [csv]: earlierTable }, { csv })).resolves.toBeUndefined();
  await expect(checkRun({ [csv]: 'Name,Exam\n' }, { csv })).rejects.toThrow('would replace');
});

test('--csv does not replace an earlier table that is the roster', async () => {
  await expect(checkRun({ 'roster.csv': earlierTable }, { csv: 'roster.csv' })).rejects.toThrow('would replace');
});
