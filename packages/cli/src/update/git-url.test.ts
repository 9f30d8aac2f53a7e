import { expect, test } from 'vitest';
import { toGitUrl } from './git-url.ts';

test.each([
  ['git+https://example.org/course', ''],
  ['git://example.org/course', ''],
  ['github:school/course#winter', ''],
  ['https://example.org/school/course.git', 'git+'],
  ['https://example.org/course.git#winter', 'git+'],
  ['https://github.com/school/course', 'git+'],
  ['ssh://git@example.org/course', 'git+'],
  ['git@example.org:school/course.git', 'git+ssh://'],
])('%s is a repository', (source, prefix) => {
  expect(toGitUrl(source)).toBe(prefix + source);
});

test.each([
  'https://github.com/school/course/releases/download/v1/release.tgz',
  'https://school.github.io/release.tgz',
  'https://example.org/files/7/download',
  'git-course.tgz',
  'latest',
])('%s is no repository', (source) => {
  expect(toGitUrl(source)).toBeUndefined();
});
