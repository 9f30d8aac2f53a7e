/** Chooses the turns of a long run that the diagram shows. It leaves out routine first, then the oldest ordinary turns. */
import type { Address, Shape, TracedMessage } from '@weekend/protocol';
import { changedFacts, changedLog, topics } from './node-changes.ts';
import { isClient, participants, type Turn } from './turns.ts';

interface Choice {
  /** -1 if no event is deciding. */
  deciding: number;
  keep: readonly number[];
  maxEvents: number;
}

/** More lanes do not fit a phone. */
const maxNodes = 6;
/** How many turns directly before and after the deciding one are shown. */
const neighbours = 3;

export function chooseTurns(all: readonly Turn[], { deciding, keep, maxEvents }: Choice): Turn[] {
  const position = all.findIndex(({ index }) => index === deciding);
  const turns = position < 0 ? all : all.slice(0, position + 1 + neighbours);
  const weights = new Map(turns.map((turn) => [turn, weigh(turn)]));
  const ofWeight = (weight: Weight): Turn[] => turns.filter((turn) => weights.get(turn) === weight);
  const near =
    position < 0
      ? turns.filter((turn) => weights.get(turn) !== 'routine').slice(-1)
      : turns.slice(Math.max(0, position - neighbours), position + 1);
  const groups = [near, turns.filter(({ index }) => keep.includes(index)), ofWeight('story'), ofWeight('change')];
  const chosen = new Set<Turn>();
  let nodes = new Set<Address>();
  for (const [rank, group] of [...groups, ofWeight('message'), ofWeight('routine')].entries()) {
    // A part of the less important turns would look like the whole. It only fills a diagram that is nearly empty.
    const fits = new Set([...chosen, ...group]).size <= maxEvents;
    const limit = fits || rank < 3 ? maxEvents : maxEvents / 2;
    for (const turn of group.toReversed()) {
      const more = new Set([...nodes, ...participants(turn).filter((each) => !isClient(each))]);
      if (chosen.size >= limit || more.size > maxNodes) continue;
      chosen.add(turn);
      nodes = more;
    }
    if (!fits) break;
  }
  return turns.filter((turn) => chosen.has(turn));
}

/** Leaves out each repeated heartbeat, and each repeated reply, that changes nothing. The newest turn stays. */
export function withoutRepeatedHeartbeats(turns: readonly Turn[]): Turn[] {
  const seen = new Set<string>();
  return turns.filter((turn) => {
    const { event } = turn;
    if (!('message' in event) || !`${event.message?.kind}`.startsWith('AppendEntries')) return true;
    const content = JSON.stringify([event.kind, event.from, event.to, event.message]);
    const isRepeated = seen.has(content);
    seen.add(content);
    return !isRepeated || turn === turns.at(-1) || ['story', 'change'].includes(weigh(turn));
  });
}

/** `story`: a fault, a client's message, or a change of the leader. `change`: another change of a node. */
type Weight = 'story' | 'change' | 'message' | 'routine';

function weigh(turn: Turn): Weight {
  const { event, node = '', known, after } = turn;
  if (event.kind === 'drop') return isRoutine(event) ? 'routine' : 'message';
  const before = known.get(node);
  if (
    !after ||
    participants(turn).some(isClient) ||
    (before && (before.role === 'leader') !== (after.role === 'leader'))
  )
    return 'story';
  if (event.kind === 'boot') return before ? 'story' : 'change';
  const changes = [
    changedFacts(before, after, topics.role),
    changedFacts(before, after, topics.data),
    changedLog(before, after),
  ];
  if (changes.flat().length > 0) return 'change';
  return event.kind === 'deliver' && !isRoutine(event) ? 'message' : 'routine';
}

/** Returns whether a message is a heartbeat, a probe without news, or the successful reply to one. */
function isRoutine({ message }: TracedMessage<Shape>): boolean {
  const { kind, entries, success, updates } = Object(message) as Partial<Record<string, { length?: number }>>;
  return entries?.length === 0 || Boolean(success) || (['ping', 'ack'].includes(String(kind)) && !updates);
}
