/** Waits for the members that are behind. */
import type { Millis } from '@weekend/protocol';
import { membersAt } from '@weekend/raft';
import type { KvSimulation } from '../../05-kv-store/kv-simulation.ts';
import { failure } from '../check.ts';

/** In milliseconds. It is enough for a leader that goes back, and then forward, by one entry per heartbeat. */
const catchUpTime = 20_000;

/** The waiting also ends after this many handler calls. */
const maxTurns = 30_000;

/** Returns the time that has passed. */
export function waitFor(simulation: KvSimulation, isDone: () => boolean): Millis {
  const lastTurn = simulation.sim.turns + maxTurns;
  let ms = 0;
  for (; ms < catchUpTime && simulation.sim.turns < lastTurn && !isDone(); ms += 50) simulation.passes(50);
  return ms;
}

/** Checks that all members apply the entries that are committed now. */
export function checkCatchUp(simulation: KvSimulation): void {
  const index = Math.max(...simulation.states.map(({ commitIndex }) => commitIndex));
  const findBehind = () => {
    const { states } = simulation;
    const newest = simulation.leader ?? states.reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a));
    const { voters, learners } = membersAt(newest).members;
    return states.find(({ me, lastApplied }) => lastApplied < index && [...voters, ...learners].includes(me));
  };
  const ms = waitFor(simulation, () => !findBehind());
  const behind = findBehind();
  if (behind) throw failure('member-stays-behind', { node: behind.me, applied: behind.lastApplied, index, ms });
}
