import { expect, test } from 'vitest';
import { decode, Session } from '../../../run/index.ts';
import { modulesBy } from '../../../run/testing.ts';
import { draw } from './draw.ts';

test.for([false, true])('repeated heartbeats add no rows (n3 has crashed: %s)', (hasCrashed) => {
  const session = new Session(decode(new URLSearchParams()).setup, modulesBy('reference'));
  const listDrawn = (): number[] => Object.values(draw(session).steps);
  session.advance(500);
  if (hasCrashed) session.act({ kind: 'crash', node: 'n3' });
  session.act({ kind: 'ask', node: 'n1', ask: { kind: 'put', key: 'x', value: '1', flags: 0 } });
  session.advance(1000);
  const before = listDrawn();
  session.advance(3000);
  expect(listDrawn().slice(0, -1)).toEqual(before.slice(0, -1));
  const commits = session.happenings.filter(({ changes }) => changes.some(({ path }) => path === 'commitIndex'));
  expect(commits.length).toBeGreaterThan(4);
  expect(before).toEqual(expect.arrayContaining(commits.map(({ index }) => index)));
});
