/** Finds the dependencies between transactions, from the versions of each key and from real time. */

import type { DependencyGraph } from './dependency-graph.ts';
import type { Transaction } from './transaction.ts';
import type { Version } from './versions.ts';

export function addDependencies(graph: DependencyGraph, version: Version, key: string): void {
  const { writer, readers, followers } = version;
  if (writer !== undefined) for (const reader of readers) graph.addEdge(writer, reader, 'wr', key);
  if (followers.length === 0) return;
  const first = firstFollower(version);
  const target = first ?? graph.addNode();
  if (writer !== undefined) graph.addEdge(writer, target, 'ww', key);
  for (const reader of readers) graph.addEdge(reader, target, 'rw', key);
  if (followers.length > 1) addLaterFollowers(graph, version, first, target, key);
}

/** Returns the transaction that read or wrote this version and then wrote the next one, if it is known. */
function firstFollower({ writer, readers, followers }: Version): number | undefined {
  if (followers.length === 1) return followers[0];
  if (writer !== undefined && followers.includes(writer)) return writer;
  const reading = new Set(readers);
  return followers.find((follower) => reading.has(follower));
}

/**
 * Adds edges to the transactions that replaced this version, except `first`. Their order is unknown. All these edges
 * begin at one helper node, so each earlier transaction needs only one edge, which leads to this node. `first`: the
 * transaction that is known to have replaced the version first. If none is known, `target` is the helper node.
 */
function addLaterFollowers(
  graph: DependencyGraph,
  { followers }: Version,
  first: number | undefined,
  target: number,
  key: string,
): void {
  const helper = first === undefined ? target : graph.addNode();
  if (first !== undefined) graph.addEdge(first, helper, 'ww', key);
  for (const follower of followers) if (follower !== first) graph.addEdge(helper, follower, 'next', key);
}

/**
 * Adds the real-time order. A chain of helper nodes, one for the end of each transaction, needs three edges per
 * transaction instead of one per pair.
 */
export function addRealTime(
  graph: DependencyGraph,
  transactions: readonly Transaction[],
  isCommitted: (index: number) => boolean,
): void {
  const all = [...transactions.keys()].filter(isCommitted);
  const byEnd = all
    .filter((index) => endOf(transactions, index) < Number.POSITIVE_INFINITY)
    .sort((a, b) => endOf(transactions, a) - endOf(transactions, b));
  const byCall = all.sort((a, b) => callOf(transactions, a) - callOf(transactions, b));
  let ended = 0;
  let latest: number | undefined;
  for (const index of byCall) {
    for (; ended < byEnd.length && endOf(transactions, byEnd[ended] as number) < callOf(transactions, index); ended++) {
      const helper = graph.addNode();
      if (latest !== undefined) graph.addEdge(latest, helper, 'realtime');
      graph.addEdge(byEnd[ended] as number, helper, 'realtime');
      latest = helper;
    }
    if (latest !== undefined) graph.addEdge(latest, index, 'realtime');
  }
}

const callOf = (transactions: readonly Transaction[], index: number): number =>
  (transactions[index] as Transaction).call;
const endOf = (transactions: readonly Transaction[], index: number): number => (transactions[index] as Transaction).end;
