/** Tests which repository the update of a clone takes for the course. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';
import {
  conflicting,
  first,
  framework,
  newStub,
  outdatedClone,
  second,
  third,
  work,
} from '../../testing/update/outdated-clone.ts';
import { courseRepository, repository } from '../../testing/update/repository.ts';

test('the release is the default branch, also if the student has pushed a branch of their own', () => {
  const clone = outdatedClone();
  clone.git('switch', '--create', 'mine');
  clone.commit({ [first]: work });
  clone.git('push', '--set-upstream', 'origin', 'mine');
  expect(clone.update()).toContain('of origin (main)');
  expect(clone.read(framework)).toBe('new');
});

test.each(['this', 'another'])('a fork with commits from %s computer is not taken for the release', (computer) => {
  const clone = outdatedClone();
  const [fork, lab] = [repository(temporaryFolder()), repository(temporaryFolder())];
  fork.git('clone', '--bare', clone.path, '.');
  lab.git('clone', fork.path, '.');
  clone.git('remote', 'set-url', 'origin', fork.path);
  const author = computer === 'this' ? clone : lab;
  author.commit({ [first]: work });
  if (author === clone) clone.git('commit', '--amend', '--no-edit', '--author=Ada <old@example.org>');
  author.git('push');
  expect(clone.update()).toMatch(/origin \(main\) has your own commits.*exit 2/s);
  expect(clone.update('origin')).toContain('has your own commits');
  clone.git('remote', 'add', 'upstream', clone.remote.path);
  expect(clone.update()).toContain('of upstream (main)');
});

test('origin may have a contributor’s texts, but with work under another email address it needs its URL', () => {
  const clone = outdatedClone();
  clone.remote.commit({ [third]: 'given();\n', 'solutions/c.ts': 'given();\n' });
  repository(clone.remote.path, 'contributor').commit({
    'exercises/01/README.md': 'Replace this line:\n\n    notWritten();\n',
    [second]: `/**\n * Replace each \`notWritten(…)\`.\n */\n${newStub.replace('()', "('a better text')")}`,
  });
  expect(clone.update()).toContain('of origin (main)');
  repository(clone.remote.path, 'ada-at-school').commit({ [first]: newStub.replace('notWritten', 'solved(); // $&') });
  expect(clone.update()).toMatch(/has your own commits.*exit 2/s);
  expect(clone.update(clone.remote.path)).toContain('The clone now has');
});

test('a shallow clone of a fork is not taken for a project that the student has begun', () => {
  const [lab, home] = [outdatedClone(), repository(temporaryFolder())];
  lab.commit({ [first]: work });
  home.git('clone', '--depth=1', pathToFileURL(lab.path).href, '.');
  lab.commit({ [first]: conflicting });
  expect(home.update()).toContain('has your own commits');
});

test('a repository that has accepted the student’s fix of a task is a release if they name it', () => {
  const clone = outdatedClone();
  repository(clone.remote.path).commit({ 'exercises/01/README.md': 'fixed' });
  expect(clone.update()).toContain('has your own commits');
  clone.update(clone.remote.path);
  expect(clone.read(framework)).toBe('new');
});

test('an update needs a remote that it can reach, or its address', () => {
  const clone = outdatedClone();
  clone.git('remote', 'set-url', 'origin', join(clone.path, 'missing'));
  expect(clone.update()).toMatch(/could not fetch.*exit 2/s);
  clone.git('remote', 'remove', 'origin');
  expect(clone.update()).toMatch(/weekend update URL.*exit 2/s);
  expect(clone.read(framework)).toBe('old');
  clone.update(clone.remote.path);
  expect(clone.read(framework)).toBe('new');
});

test('a classmate’s remote is not the course, even if the branch tracks it or no other remote is left', () => {
  const [clone, alice] = [outdatedClone(), repository(temporaryFolder(), 'alice')];
  alice.git('clone', clone.remote.path, '.');
  alice.commit({ [first]: `${newStub}// Alice` });
  clone.git('remote', 'rename', 'origin', 'course');
  clone.git('remote', 'add', '--fetch', 'alice', alice.path);
  clone.git('branch', '--set-upstream-to=alice/main');
  expect(clone.update()).toContain('of course (main)');
  clone.git('remote', 'remove', 'course');
  expect(clone.update()).toMatch(/no remote.*Ask your mentor.*exit 2/s);
  expect(clone.read(first)).toBe(newStub);
});

test('a ZIP download with its own history gets other advice than a wrong URL', () => {
  const [zip, other] = [outdatedClone(), courseRepository(temporaryFolder())];
  rmSync(join(zip.path, '.git'), { recursive: true });
  zip.git('init');
  zip.commit({ [first]: work });
  other.commit({});
  expect(zip.update(zip.remote.path)).toMatch(/ZIP.*`git clone`. Copy.*exit 2/s);
  expect(zip.update(other.path)).toMatch(/another project.*Ask your mentor.*exit 2/s);
});
