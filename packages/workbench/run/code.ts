/** Lists the modules that the nodes of a run need, and creates the nodes from them. */
import type { Address, Protocol } from '@weekend/protocol';
import {
  type Election,
  emptyKeyValueStore,
  heartbeatOnlyReplication,
  type KeyValue,
  type Raft,
  type Replication,
  raftNode,
} from '@weekend/raft';
import { createCheckedNode } from './checked-node.ts';
import { address, type Lineup, type Setup, type StageName, stageNames, type Who } from './setup.ts';

/** What the module of a stage exports. If a module exports anything else, the playground reports an error. */
export type StageModule = Election | Replication | KeyValue;

export interface Needed {
  stage: StageName;
  who: Exclude<Who, 'absent'>;
}

/** The loaded modules, by the key that `keyOf` returns. */
export type Modules = ReadonlyMap<string, StageModule>;

export const keyOf = ({ stage, who }: Needed): string => `${who} ${stage}`;

/** Returns the modules that the nodes of a run need. Each module appears once, even if several nodes use it. */
export function needed({ lineups }: Setup): Needed[] {
  const all = lineups.flatMap((lineup) => stageNames.map((stage) => ({ stage, who: lineup[stage] })));
  const present = all.filter((each): each is Needed => each.who !== 'absent');
  return [...new Map(present.map((each) => [keyOf(each), each])).values()];
}

export function nodesOf({ lineups }: Setup, modules: Modules): Record<Address, Protocol<Raft>> {
  return Object.fromEntries(lineups.map((lineup, place) => [address(place), nodeOf(lineup, modules)]));
}

function nodeOf(lineup: Lineup, modules: Modules): Protocol<Raft> {
  const at = (stage: StageName): StageModule | undefined => {
    const who = lineup[stage];
    if (who === 'absent') return undefined;
    const module = modules.get(keyOf({ stage, who }));
    if (!module) throw new Error(`Cannot start a node: ${stage} by ${who} was not loaded`);
    return module;
  };
  const stages = {
    election: (at('election') ?? nobodyLeads) as Election,
    replication: (at('log-replication') ?? heartbeatOnlyReplication) as Replication,
    keyValue: (at('kv-store') ?? emptyKeyValueStore) as KeyValue,
  };
  return stageNames.some((stage) => lineup[stage] === 'mine') ? createCheckedNode(stages) : raftNode(stages);
}

/** An election stage that does nothing, for a node without any stage. */
const nobodyLeads: Election = {
  onNewerTerm() {},
  onElectionTimeout() {},
  onRequestVote() {},
  onRequestVoteReply() {},
  onLeaderHeard() {},
};
