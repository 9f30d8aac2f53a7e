/** Tests the default reads of a real leader whose wall clock jumps, as it does after a sleep. */
import { pathToFileURL } from 'node:url';
import { Turn } from '@weekend/protocol';
import { electionTimeout, type Message, type Raft, type ReadMode } from '@weekend/raft';
import { deploy } from '@weekend/raft/deploy';
import { deploy as deployTable } from '@weekend/raft/deploy-table';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { referenceLineup } from '../../src/simulation/reference-lineup.ts';

const files = Object.fromEntries(
  Object.entries(referenceLineup).map(([name, file]) => [name, pathToFileURL(file).href]),
);

describe.for([
  ['a cluster', deploy, 1],
  ['a cluster with a timeout factor', deploy, 5],
  ['a table', deployTable, 1],
] as const)('in %s', ([, create, timeoutFactor]) => {
  const lease = electionTimeout.min * timeoutFactor;

  /** Starts n1 as a leader with a new lease. */
  async function startLeader() {
    const clocks = { monotonic: 1_800_000_000_000, offset: 0 };
    const wallClock = vi.spyOn(Date, 'now').mockImplementation(() => Math.floor(clocks.monotonic + clocks.offset));
    onTestFinished(() => wallClock.mockRestore());
    const node = await create(files, { timeoutFactor });
    const newTurn = (): Turn<Raft> => new Turn<Raft>(clocks.monotonic, () => 0);
    const state = node.start('n1', ['n2', 'n3'], {}, newTurn());
    let seq = 0;

    /** Returns whether the node has replied to the client in this call. */
    function receive(from: string, message: Message): boolean {
      const turn = newTurn();
      node.onMessage(state, from, message, turn);
      return turn.sends.some((send) => send.message.kind === 'Reply' && send.message.answer.kind === 'read');
    }
    function read(mode: ReadMode, kind: 'get' | 'list' = 'get'): boolean {
      const ask = kind === 'get' ? { kind, key: 'x', mode } : { kind, prefix: '', mode };
      return receive('c', { kind: 'Request', id: { session: null, seq: ++seq }, ask });
    }
    function confirm(): boolean {
      node.onTimer(state, 'confirm', newTurn());
      return receive('n2', { kind: 'ConfirmLeaderReply', term: 1, round: state.kv.round });
    }

    node.onTimer(state, 'election', newTurn());
    receive('n2', { kind: 'RequestVoteReply', term: 1, voteGranted: true });
    receive('n2', { kind: 'AppendEntriesReply', term: 1, success: true, matchIndex: 1 });
    confirm();
    expect(read('default')).toBe(true);
    return { clocks, read, confirm };
  }

  test.for([5, 60_000, -60_000])(
    'after a jump of %i ms, default reads need a confirmation for one lease',
    async (jump) => {
      const { clocks, read, confirm } = await startLeader();
      clocks.offset += jump;
      expect([read('default'), read('default', 'list'), read('stale')]).toEqual([false, false, true]);
      clocks.monotonic += lease - 1;
      expect(read('default')).toBe(false);
      expect(confirm()).toBe(true);
      clocks.monotonic += 2;
      expect(read('default')).toBe(true);
    },
  );

  test('a sleep is also noticed after the time was set back by the same amount', async () => {
    const { clocks, read, confirm } = await startLeader();
    clocks.offset -= 60_000;
    read('default');
    clocks.monotonic += lease + 1;
    confirm();
    expect(read('default')).toBe(true);
    clocks.offset += 60_000;
    expect(read('default')).toBe(false);
  });

  test('a second jump begins the wait again', async () => {
    const { clocks, read, confirm } = await startLeader();
    clocks.offset += 60_000;
    read('default');
    clocks.monotonic += lease - 1;
    confirm();
    clocks.offset += 60_000;
    clocks.monotonic += 2;
    expect(read('default')).toBe(false);
  });

  test('one late reading of the wall clock delays only its own read', async () => {
    const { clocks, read } = await startLeader();
    clocks.offset = 20;
    expect(read('default')).toBe(false);
    clocks.offset = 0;
    expect(read('default')).toBe(true);
  });

  test('without a jump, each default read uses the lease', async () => {
    const { clocks, read } = await startLeader();
    for (let i = 0; i < 100; i++) {
      clocks.monotonic += 0.37;
      expect(read('default')).toBe(true);
    }
  });
});
