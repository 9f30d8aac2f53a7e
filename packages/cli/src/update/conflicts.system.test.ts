/** Tests that the update of a clone replaces a committed change only if the user agrees. */
import { globSync } from 'node:fs';
import { expect, test } from 'vitest';
import { framework, outdatedClone } from '../../testing/update/outdated-clone.ts';

/** Returns a clone in which the user and the release have each committed a change to the same line of `file`. */
function cloneWithChange(
  file: string,
  own: string,
  released = "type A = 'a' | 'b';\nconst f = (x) => x < 1;\n",
): ReturnType<typeof outdatedClone> {
  const clone = outdatedClone();
  clone.remote.commit({ [file]: released });
  clone.update();
  clone.remote.commit({ [file]: 'newer' });
  clone.commit({ [file]: own });
  return clone;
}

function answerUpdate(clone: ReturnType<typeof outdatedClone>, answer: string): string {
  const node = `"${process.execPath}" --import data:text/javascript,process.stdin.isTTY=true`;
  return clone.run('sh', '-c', `echo ${answer} | ${node} packages/create/update-clone.js`);
}

const changedCode = "type A = 'a' | 'b';\nconst f = (x) => x <= 1;\n";

test.each([framework, 'solutions/a.ts'])('without a terminal, a conflict in %s stops the update', (file) => {
  const clone = cloneWithChange(file, changedCode);
  const head = clone.git('rev-parse', 'HEAD');
  expect(clone.update()).toMatch(new RegExp(`${file}.*Nothing was changed.*exit 2`, 's'));
  expect([clone.read(file), clone.git('rev-parse', 'HEAD'), clone.git('status', '--short')]).toEqual([
    changedCode,
    head,
    '',
  ]);
});

test('a committed change of a package.json of the framework stops the update', () => {
  const clone = outdatedClone();
  clone.remote.commit({ 'packages/a/package.json': '{}' });
  clone.commit({ 'packages/a/package.json': '{ "own": 1 }' });
  expect(clone.update()).toMatch(/a.package.json.*Nothing was changed.*exit 2/s);
});

test.each([
  ['y', 'newer'],
  ['', changedCode],
])('in a terminal, the answer "%s" decides about a conflict', (answer, expected) => {
  const clone = cloneWithChange(framework, changedCode);
  answerUpdate(clone, answer);
  expect(clone.read(framework)).toBe(expected);
});

test('a conflict needs no answer if the update keeps the file', () => {
  expect(cloneWithChange('docs/a.md', changedCode).update()).toContain('Kept your docs/a.md');
});

test.each([
  ["join('');", "join(' ');"],
  ["f('a');", 'f("a")'],
  ['return a + b * c;', 'return (a + b) * c;'],
])('the change from %s to %s needs an answer', (released, own) => {
  expect(cloneWithChange(framework, own, released).update()).toMatch(/Nothing was changed.*exit 2/s);
});

test('one answer replaces all conflicting files, and their copies stay', () => {
  const files = [framework, 'solutions/a.ts'];
  const withText = (text: string) => Object.fromEntries(files.map((file) => [file, text]));
  const clone = outdatedClone();
  clone.remote.commit(withText('newer'));
  clone.commit(withText('own'));
  expect(answerUpdate(clone, 'y').match(/\[y\/N\]/g)).toHaveLength(1);
  expect(files.map((file) => clone.read(file))).toEqual(['newer', 'newer']);
  const copies = files.flatMap((file) => globSync(`.weekend/before-update-*/${file}`, { cwd: clone.path }));
  expect(copies.map((file) => clone.read(file))).toEqual(['own', 'own']);
});
