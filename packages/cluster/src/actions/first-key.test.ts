/** Tests the commands that `cluster up` prints. */
import { expect, test } from 'vitest';
import type { NodeObservation } from '../status/cluster-status.ts';
import { firstKeyLines } from './first-key.ts';

const nodes = (count: number) =>
  Array.from({ length: count }, (_, i) => ({
    id: `n${i + 1}`,
    life: 'running',
    url: `http://127.0.0.1:808${i}`,
    view: { role: i === 0 ? 'leader' : 'follower', term: 1, leader: 'n1' },
  })) as unknown as NodeObservation[];

test('the commands use a follower, and curl.exe on Windows', () => {
  expect(firstKeyLines(nodes(3), 'win32').join('\n')).toMatch(
    /curl\.exe -X PUT.*:8081\/.*kill leader.*curl\.exe ".*:8081\//s,
  );
});

test.for([1, 2])('a cluster of %d nodes cannot lose its leader', (count) => {
  expect(firstKeyLines(nodes(count), 'linux').join('\n')).not.toMatch(/kill|\.exe/);
});
