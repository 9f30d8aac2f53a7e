/**
 * A probe plays a run again up to one event, and ends the faults there. Only the node of that event and nodes with shorter logs
 * keep running, so that node must win an election. In a whole run, the next heartbeat usually hides that a node cannot.
 */
import type { Address, Shape } from '@weekend/protocol';
import type { CompletedTurn } from '@weekend/simulator';
import type { View } from '../../../../../solutions/99-own-raft/own-raft.ts';
import type { Driver } from './driver.ts';

/** The end of a handler call. `nodes`: a bare majority, which begins with the node of that call. */
export type Moment = { kind: string; turn: number; nodes: readonly Address[] };

/** A View does not show the terms of entries, so a node with a shorter log can win too. Its kind then gets another probe. */
const maxProbes = 3;

/** Adds the first moment of each kind to `moments`, while the driver runs. */
export function collectMoments(driver: Driver, moments: Moment[]): void {
  driver.observeCall = (node, turn, before) => {
    const nodes = findBareMajority(driver, node);
    if (!nodes) return;

    const kind = nameKind(driver, node, turn, before);
    if (!moments.some((each) => each.kind === kind)) moments.push({ kind, turn: driver.sim.turns, nodes });
  };
}

/** Counts a probe that has passed. A milestone counts them by kind, so that a rare kind gets as many as a frequent one. */
export function countProbe(probesLeft: Map<string, number>, { kind, nodes }: Moment, driver: Driver): void {
  const hasWon = driver.leaderOf(nodes) === nodes[0];
  probesLeft.set(kind, hasWon ? 0 : (probesLeft.get(kind) ?? maxProbes) - 1);
}

function findBareMajority(driver: Driver, node: Address): Address[] | undefined {
  const { isLeader, log } = driver.view(node);
  const behind = driver.sim.nodes.filter((each) => {
    const other = driver.view(each);
    return other.log.length < log.length && !other.isLeader && other.log.at(-1) === log[other.log.length - 1];
  });
  return !isLeader && behind.length >= driver.majority - 1 ? [node, ...behind].slice(0, driver.majority) : undefined;
}

/** Events are of one kind if they have the same kind of message or call, change the same things, and leave as many timers. */
function nameKind(driver: Driver, node: Address, { call, saves }: CompletedTurn<Shape>, before: View): string {
  const { term, log, compacted } = driver.view(node);
  const changes = [term > before.term, before.isLeader, log.length > before.log.length, compacted !== before.compacted];
  const cause = call.kind === 'message' ? call.message.kind : call.kind;
  return `${cause} ${changes} ${saves.length > 0} ${driver.sim.timers(node).length}`;
}
