/** Tests that the update of a clone replaces a committed change only if the user agrees. */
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
  const asTerminal = 'data:text/javascript,process.stdin.isTTY=true';
  clone.run(
    'sh',
    '-c',
    `echo ${answer} | "${process.execPath}" --import ${asTerminal} packages/create/update-clone.js`,
  );
  expect(clone.read(framework)).toBe(expected);
});

test('a conflict needs no answer after a formatter, or if the update keeps the file', () => {
  const formatted = cloneWithChange(framework, 'type A =\r\n  | "a"\r\n  | "b"\r\nconst f = x => x < 1\r\n');
  expect([formatted.update(), formatted.read(framework)]).toEqual([expect.stringContaining('now has'), 'newer']);
  expect(cloneWithChange('docs/a.md', changedCode).update()).toContain('Kept your docs/a.md');
});

test.each([
  ['return a + b * c;', 'return (a + b) * c;'],
  ['f(g(a), b);', 'f(g(a, b));'],
  ['a === 1;', "a === '1';"],
  ['[a, b] = c;', '[, a, b] = c;'],
])('the change from %s to %s is no formatting', (released, own) => {
  expect(cloneWithChange(framework, own, released).update()).toMatch(/Nothing was changed.*exit 2/s);
});

test('wrapped lines are formatting', () => {
  const own = 'return (\n  f(\n    a,\n  ) &&\n  b\n);\nc && (\n  <p />\n);';
  expect(cloneWithChange(framework, own, 'return f(a) && b;\nc && <p />;').update()).toContain('now has');
});
