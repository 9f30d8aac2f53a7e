/** Creates the Raft nodes of a scenario. */
import { type Address, checkHandlers, type Protocol } from '@weekend/protocol';
import type { Entry, Raft, Term } from '@weekend/raft';
import type { Scenario } from '../scenario.ts';
import type { RandomChoices, TestNode } from '../test-node.ts';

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
    return this.scenario.actor(protocol, { me, peers, disk, naps: this.naps, ...part });
  }
}
