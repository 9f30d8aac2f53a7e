/** Checks that every TODO contains the number of its issue. */
import { eachLine, type Rule } from '../rule.ts';

const unnumbered = /\b(TODO|FIXME|XXX)\b(?!.*#\d)/;

export const todos: Rule = {
  name: 'every TODO contains the number of its issue',
  check: (files) => files.flatMap((file) => eachLine(file, unnumbered, 'do it, or write TODO(#12) with the issue')),
  broken: [{ path: 'packages/a/src/a.ts', text: '// TODO: later\n' }],
};
