/** Turns what the real nodes report into the nodes, links and columns that the picture of a cluster draws. */
import { formatWrite, type Link } from '@weekend/trace-view/film';
import type { ClusterView, NodeState, NodeView } from '../../../server/http-types.ts';
import { words } from '../../messages/words.ts';
import type { DrawnEntry, DrawnNode } from '../frame/drawn.ts';
import { indexesOf } from '../frame/log-table.tsx';

export const toDrawnNodes = (view: ClusterView, states: Readonly<Record<string, NodeState>>): DrawnNode[] =>
  view.nodes.map((node) => toDrawnNode(node, states[node.id], view));

function toDrawnNode({ id, life }: NodeView, state: NodeState | undefined, view: ClusterView): DrawnNode {
  const { sealed, isStarting, writes } = view;
  const { cluster: w, frame } = words.value;
  const isPaused = life === 'paused';
  const unknown = { name: id, isPaused, log: [], facts: {}, knownFrom: Number.POSITIVE_INFINITY };
  if (life === 'stopped' && !isStarting) return { ...unknown, role: 'down', note: w.stopped };
  if (!state) return { ...unknown, role: 'member', note: isPaused ? frame.paused : sealed ? w.sealed : w.starting };
  // The file of `cluster up --protocol` has no role, term or log.
  if (view.runsOwnProtocol) return { ...unknown, role: 'member', note: isPaused ? frame.paused : undefined };
  // A node reports only the terms of its last entries, and which of them are no-ops.
  const terms = toNumbers(state.lastTerms);
  const noOps = toNumbers(state.lastNoOps);
  const knownFrom = Number(state.lastIndex) - terms.length + 1;
  const log = terms.map((term, i): DrawnEntry => {
    const index = knownFrom + i;
    const entry = { index, term, ...(noOps.includes(index) && { text: '' }) };
    if (index > Number(state.commitIndex)) return { ...entry, kind: 'stored' };
    // Only a committed entry is known to be the write that was confirmed with this index.
    const write = writes.find((each) => each.index === index);
    const text = write && { text: formatWrite({ kind: 'put', ...write }) };
    return { ...entry, kind: 'committed', isUnapplied: index > Number(state.lastApplied), ...text };
  });
  const role = state.role === 'leader' || state.role === 'candidate' ? state.role : 'follower';
  return { ...unknown, role, term: Number(state.term), note: isPaused ? frame.paused : undefined, log, knownFrom };
}

const toNumbers = (value: unknown): readonly number[] => (Array.isArray(value) ? value : []);

/** The number of columns stays the same while clients write, so that the picture keeps its size. */
const columnCount = 8;

/** Returns the last index of each node, so that a slow node is visible, and then the highest other indexes. */
export function listColumns(nodes: readonly DrawnNode[]): number[] {
  const lastIndexes = nodes.flatMap(({ log }) => log.at(-1)?.index ?? []);
  const byPriority = new Set([...lastIndexes, ...indexesOf(nodes).reverse()]);
  return [...byPriority].slice(0, Math.max(columnCount, nodes.length)).sort((a, b) => a - b);
}

/** Returns the links between nodes of different groups. The nodes that are in no group form one more group. */
export function listCutLinks(ids: readonly string[], groups: ClusterView['groups']): Link[] {
  const groupOf = (id: string): number => groups.findIndex((group) => group.includes(id));
  return ids.flatMap((from) => ids.filter((to) => groupOf(from) !== groupOf(to)).map((to) => ({ from, to })));
}
