/** Limits the number of source files in a folder, because a folder should have one job. */
import { posix } from 'node:path';
import { isTest, type Rule } from '../rule.ts';

/** The aim is 20. The margin lets a small change pass without moving files. */
const limit = 22;

export const folderSize: Rule = {
  name: `no folder of a package has more than ${limit} source files`,
  check(files) {
    const sources = files.filter((file) => /^packages\/.*[.](tsx?|js)$/.test(file.path) && !isTest(file));
    return [...Map.groupBy(sources, ({ path }) => posix.dirname(path))]
      .filter(([, { length }]) => length > limit)
      .map(([folder, { length }]) => `${folder} has ${length} source files — give each of its jobs a folder`);
  },
  broken: Array.from({ length: limit + 1 }, (_, i) => ({ path: `packages/a/src/${i}.ts`, text: '' })),
};
