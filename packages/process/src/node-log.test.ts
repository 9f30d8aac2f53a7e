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

test('a later state line has the role, the term, the leader, and what has changed since the last line', () => {
  const { lines, tell } = createNodeLog();
  const first = { role: 'follower', term: 1, leader: null, lastIndex: 0, voters: 'n1,n2' };
  const longer = { ...first, lastIndex: 5 };
  const states = [first, longer, { ...longer, leader: 'n2', removedInVersion: 2 }, { ...longer, voters: 'n2' }];
  for (const [i, after] of states.entries()) tell({ kind: 'changed', before: states[i - 1] ?? {}, after });
  expect(lines.map((line) => line.slice(28, -1))).toEqual([
    'state role=follower term=1 leader=- lastIndex=0 voters=n1,n2',
    'state role=follower term=1 leader=n2 lastIndex=5 removedInVersion=2',
    'state role=follower term=1 leader=- voters=n2 removedInVersion=-',
  ]);
});

test('a vote and a lost majority cause no state line', () => {
  const { lines, tell } = createNodeLog();
  tell({ kind: 'changed', before: { votedFor: null }, after: { votedFor: 'n1', votes: 'n1', majority: 'lost' } });
  expect(lines).toEqual([]);
});

test('each event of a protocol gets ten lines at once, and then one per second', () => {
  const { nodeLog, lines, pass } = createNodeLog();
  function report(name: string, count: number): void {
    for (let index = 1; index <= count; index++)
      nodeLog.onNodeEvent({ kind: 'changed', before: {}, after: {} }, () => [[name, { index }]]);
  }
  pass(60_000);
  report('commit', 100);
  report('vote', 1);
  pass(1_000);
  report('commit', 100);
  expect(lines.slice(9).map((line) => line.slice(28, -1))).toEqual([
    'commit index=10',
    'vote index=1',
    'commit index=1 unlogged=90',
  ]);
});
