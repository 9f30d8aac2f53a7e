/** Creates the Raft nodes of a scenario. */
import { type Address, checkHandlers, type Protocol } from '@weekend/protocol';
import type { Entry, Raft, State, Term } from '@weekend/raft';
import type { Scenario } from '../../scenario.ts';
import type { RandomChoices, TestNode } from '../../test-node.ts';

export interface Start {
  term?: Term;
  votedFor?: Address | null;
  /** The terms of the log entries. */
  log?: readonly Term[];
  randomChoices?: RandomChoices;
}

export abstract class RaftTestNodes {
  readonly scenario: Scenario<Raft>;
  /** Whether a month passes before every third event of a node. */
  naps = false;
  /** Whether each handler runs twice, with `checkHandlers`. This takes most of the time of a scenario. */
  checksHandlers = true;
  /** If set, each node stores a key, as in a real cluster. Its clients still wait for replies, or they have left. */
  clients: 'waiting' | 'left' | undefined;
  protected readonly protocol: Protocol<Raft>;
  protected abstract readonly logOf: (terms: readonly Term[]) => Entry[];

  constructor(scenario: Scenario<Raft>, protocol: Protocol<Raft>) {
    this.scenario = scenario;
    this.protocol = protocol;
  }

  /** Returns a node that has just started with this saved state. The first name is its own. */
  follower(
    [me, ...peers]: readonly Address[],
    { term = 0, votedFor = null, log = [], ...part }: Start = {},
  ): TestNode<Raft> {
    if (me === undefined) throw new Error('Cannot create a test node without a name');
    const disk = { currentTerm: term, votedFor, log: this.logOf(log) };
    const protocol = this.checksHandlers ? checkHandlers(this.protocol) : this.protocol;
    const node = this.scenario.actor(protocol, { me, peers, disk, naps: this.naps, ...part });
    if (this.clients)
      node.state.kv.machine.pairs.push({ key: 'x', value: 'a', flags: 0, createIndex: 1, modifyIndex: 1 });
    if (this.clients === 'waiting') addClients(node.state);
    return node;
  }
}

/** Changes the peers of a running node, as stage 08 does. On a leader, `onElected` must run next. */
export function setPeers(node: TestNode<Raft>, peers: readonly Address[]): void {
  for (const holder of [node, node.state]) Object.assign(holder, { peers: [...peers] });
}

/** Returns the same scenario on nodes with clients. The data of stage 05 must not change what another stage does. */
export const withClients =
  <Nodes extends RaftTestNodes>(scenario: (testNodes: Nodes) => void, clients: Nodes['clients'] = 'waiting') =>
  (testNodes: Nodes): void =>
    scenario(Object.assign(testNodes, { clients }));

function addClients({ kv, log, currentTerm: term }: State): void {
  const read = { kind: 'get', key: 'x', mode: 'consistent' } as const;
  kv.machine.sessions.push({ key: 's1', seq: 1, answer: { kind: 'written', done: true, index: 1 }, usedAt: 1 });
  kv.writes.push({ from: 'c2', id: { session: 's1', seq: 1 }, index: log.length, term });
  kv.reads.push({ from: 'c3', id: { session: null, seq: 1 }, read, readIndex: log.length, round: 0 });
}
