/**
 * §5.3, end: a follower is 10,000 entries behind. Tests whether the leader needs only a few round trips to find the last entry that
 * both logs have in common. Optional.
 */
import { NotWritten } from '@weekend/protocol';
import { type Durable, type Entry, emptyKeyValueStore, type Raft, type Replication, raftNode } from '@weekend/raft';
import { type Simulation, simulate } from '@weekend/simulator';
import { trySeeds } from '../../../seeds.ts';
import { StageError } from '../../../stage-errors.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { plainElection } from '../../raft/plain-election.ts';
import { raftEvent } from '../../raft/plain-events.ts';
import { wellFormed } from '../../raft/well-formed.ts';
import { check } from '../check.ts';

export const fastBacktracking: MilestoneTest<Replication> = (stage, randomOptions) =>
  trySeeds({ ...randomOptions, seeds: 1 }, (seed) => farBehind(stage, seed));

const behind = 10_000;

/** The maximum number of refused requests. A binary search, or steps that double each time, need fewer. */
const mostRefusals = 40;

/**
 * The test ends if the leader has gone back by only one entry in each of this many requests. Such a leader has no fast
 * backtracking, which is optional.
 */
const oneByOne = 12;

function farBehind(stage: Replication, seed: number) {
  const prevs: number[] = [];
  let missing = 'conflict';
  const story: string[] = [raftEvent('far-behind', { count: behind + 10 })];
  const protocol = wellFormed(raftNode({ election: plainElection, replication: stage, keyValue: emptyKeyValueStore }));
  const sim = simulate<Raft>({
    seed,
    nodes: { n1: protocol, n2: protocol },
    network: { delay: { min: 1, max: 5 } },
    saved: { n1: diskWith(behind + 10), n2: diskWith(10) },
    // Records only messages, because a full trace would contain ten thousand entries for each event.
    afterTurn(node, _sim, { call }) {
      if (call.kind !== 'message') return undefined;
      if ('conflict' in call.message && call.message.conflict) missing = 'nextIndex';
      if (node !== 'n2' || call.message.kind !== 'AppendEntries') return undefined;
      const { prevLogIndex } = call.message;
      prevs.push(prevLogIndex);
      story.push(raftEvent('tries-index', { index: prevLogIndex }));
      return undefined;
    },
  });
  return { sim, story: () => ({ story }), act: () => comesBack(sim, prevs, () => missing) };
}

function comesBack(sim: Simulation<Raft>, prevs: readonly number[], missing: () => string): void {
  sim.fire('n1', 'election');
  const found = () => prevs.some((prev) => prev <= 10);
  const goesOneByOne = () => prevs.length >= oneByOne && (prevs[0] as number) - Math.min(...prevs) <= prevs.length;
  sim.run({ until: 60_000, when: () => found() || prevs.length > mostRefusals || goesOneByOne() });
  if (goesOneByOne()) throw new StageError(new NotWritten(`not written yet: ${missing()}`, { handler: missing() }));
  const agreed = Math.min(...prevs);
  check(found(), 'slow-backtracking', { behind, requests: prevs.length, index: agreed, most: mostRefusals });
  // The test accepts a leader that sends one entry per heartbeat.
  const received = () => sim.disk('n2').log?.length ?? 0;
  sim.run({ until: sim.now + 60_000, steps: 60_000, when: () => received() >= 100 });
  check(received() >= 100, 'entries-missing', { agreed, received: received(), all: behind + 10 });
}

function diskWith(length: number): Partial<Durable> {
  const log = Array.from({ length }, (_, i): Entry => ({ term: 1 + Math.floor(i / 2500), command: { kind: 'no-op' } }));
  return { currentTerm: 5, votedFor: null, log };
}
