/** Tests which events get a line in the log. */
import { expect, test } from 'vitest';
import type { NodeEvent } from './node-events.ts';
import { NodeLog } from './node-log.ts';

function createNodeLog() {
  const lines: string[] = [];
  let now = 0;
  const nodeLog = new NodeLog(
    'n1',
    (line) => lines.push(line),
    () => now,
  );
  const report = (...nodeEvents: NodeEvent[]) => {
    for (const nodeEvent of nodeEvents) nodeLog.onNodeEvent(nodeEvent);
  };
  const pass = (ms: number) => {
    now += ms;
  };
  return { nodeLog, lines, tell: report, pass };
}

const refused: NodeEvent = { kind: 'refused', remote: '127.0.0.1:5', reason: 'wrong-key', claims: 'n2' };

test('a changed word gets a line, a changed number does not', () => {
  const { lines, tell } = createNodeLog();
  const follower = { role: 'follower', leader: null, term: 1 };
  tell({ kind: 'changed', before: follower, after: { ...follower, term: 2 } });
  tell({ kind: 'changed', before: follower, after: { role: 'leader', leader: 'n1', term: 2 } });
  tell({ kind: 'changed', before: { role: 'leader', leader: 'n1', term: 2 }, after: follower });
  expect(lines).toEqual([
    '1970-01-01T00:00:00.000Z n1 state role=leader leader=n1 term=2\n',
    '1970-01-01T00:00:00.000Z n1 state role=follower leader=- term=1\n',
  ]);
});

test('refusals get at most one line per second, with the number of refusals that were not logged', () => {
  const { lines, tell, pass } = createNodeLog();
  tell(refused, refused, refused);
  pass(1000);
  tell(refused);
  expect(lines.map((line) => line.slice(25))).toEqual([
    'n1 refused remote=127.0.0.1:5 reason=wrong-key claims=n2\n',
    'n1 refused remote=127.0.0.1:5 reason=wrong-key claims=n2 unlogged=2\n',
  ]);
});

test('dropped messages and refusals are limited separately', () => {
  const { lines, tell } = createNodeLog();
  tell(refused, { kind: 'dropped', peer: 'n2', size: 70_000_000 }, { kind: 'dropped', peer: 'n2', size: 1 });
  expect(lines[1]?.slice(25)).toBe('n1 dropped peer=n2 size=70000000\n');
  expect(lines).toHaveLength(2);
});

test('a logged value cannot add a line to the log', () => {
  const { nodeLog, lines } = createNodeLog();
  nodeLog.log('up', { data: 'a folder\nn1 down "really"' });
  expect(lines).toEqual(['1970-01-01T00:00:00.000Z n1 up data="a folder\\nn1 down \\"really\\""\n']);
});

test('the position of a lagging follower gets no line', () => {
  const { lines, tell } = createNodeLog();
  tell({ kind: 'changed', before: {}, after: { lagging: 'n2=1' } });
  tell({ kind: 'changed', before: { lagging: 'n2=1' }, after: { lagging: 'n2=2' } });
  expect(lines).toEqual([]);
});

test('each printed line begins with the time, also if it looks like an error', () => {
  const { nodeLog, lines } = createNodeLog();
  nodeLog.createConsole().error('Error: %d\nCannot vote', 1);
  expect(lines).toEqual(['Error: 1', 'Cannot vote'].map((text) => `1970-01-01T00:00:00.000Z n1 print ${text}\n`));
});
