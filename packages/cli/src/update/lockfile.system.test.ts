/** Tests the lockfile of a clone with its own stage. A small program replaces pnpm: it lists the exercises' packages. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { first, framework, outdatedClone, work } from '../../testing/update/outdated-clone.ts';

const lockfile = 'pnpm-lock.yaml';
const ownManifest = 'exercises/13/package.json';
const installer = `const fs = require('node:fs');
if (fs.existsSync('.git/offline')) process.exit(2);
const [version] = fs.readFileSync('${lockfile}', 'utf8').split(' ');
const stages = fs.readdirSync('exercises').filter((name) => fs.existsSync('exercises/' + name + '/package.json'));
fs.writeFileSync('${lockfile}', [version, ...stages].join(' '));`;

type Clone = ReturnType<typeof outdatedClone>;

function teachersClone(): Clone {
  const clone = outdatedClone();
  clone.remote.commit({ 'packages/cli/bootstrap/start.js': installer, [lockfile]: 'v1' });
  clone.git('pull');
  clone.commit({ [ownManifest]: '{}', [lockfile]: 'v1 13' });
  clone.remote.commit({ [lockfile]: 'v2', [framework]: 'newer' });
  return clone;
}

const lockfileAndStatus = ({ git }: Clone): string[] => [git('show', `HEAD:${lockfile}`), git('status', '--short')];

test('the commit of an update lists the own stage, leaves staged work out, and can be undone', () => {
  const clone = teachersClone();
  const parents = [clone, clone.remote].map(({ git }) => git('rev-parse', 'HEAD'));
  clone.write({ [first]: work });
  clone.git('add', first);
  clone.update();
  expect(lockfileAndStatus(clone)).toEqual(['v2 13', `M  ${first}`]);
  expect(clone.git('rev-parse', 'HEAD^@').split('\n')).toEqual(parents);
  expect(clone.update()).toContain('up to date');
  clone.update('--undo');
  expect(lockfileAndStatus(clone)).toEqual(['v1 13', `M  ${first}`]);
});

test('the commands that follow a conflict end with a merge that lists the own stage', () => {
  const clone = teachersClone();
  clone.commit({ [framework]: 'own' });
  for (const command of clone.update().match(/(?<=^ {4})(node|git|npm) .*/gm) ?? []) {
    const [program = '', ...args] = command.replace('npm start', 'node packages/cli/bootstrap/start.js').split(' ');
    clone.run(program, ...args);
    if (clone.read(framework).includes('<<<<<<<')) clone.write({ [framework]: 'resolved' });
  }
  expect([...lockfileAndStatus(clone), clone.read(framework)]).toEqual(['v2 13', '', 'resolved']);
  expect(clone.update()).toContain('up to date');
});

test('an uncommitted stage stays out of the committed lockfile, and undoing restores the old versions', () => {
  const clone = teachersClone();
  clone.write({ 'exercises/14/package.json': '{}' });
  clone.update();
  expect([clone.git('show', `HEAD:${lockfile}`), clone.read(lockfile)]).toEqual(['v2', 'v2 13 14']);
  clone.update('--undo');
  expect(clone.read(lockfile)).toBe('v1 13 14');
});

test.each([
  ['status', ['v2 13', '']],
  ['push origin HEAD:mine', ['v2', `M ${lockfile}`]],
  ['commit --allow-empty --message=Later', ['v2', `M ${lockfile}`]],
])('after a failed installation and git %s, a second update leaves %j', (command, expected) => {
  const clone = teachersClone();
  clone.write({ '.git/offline': '' });
  expect(clone.update()).toContain('exit 2');
  rmSync(join(clone.path, '.git/offline'));
  clone.git(...command.split(' '));
  clone.update();
  expect(lockfileAndStatus(clone)).toEqual(expected);
});

test('an own stage whose package would lose its version stops the update', () => {
  const clone = teachersClone();
  const needing = (own: string) => ({ [ownManifest]: JSON.stringify({ dependencies: { vitest: 'catalog:', own } }) });
  clone.remote.commit({ 'pnpm-workspace.yaml': 'catalog:\n  vitest: 2' });
  clone.commit(needing('catalog:'));
  expect(clone.update()).toMatch(/13.package.json needs own, which.*exit 2/s);
  expect(lockfileAndStatus(clone)).toEqual(['v1 13', '']);
  clone.commit(needing('1.0.0'));
  clone.update();
  expect(lockfileAndStatus(clone)).toEqual(['v2 13', '']);
});
