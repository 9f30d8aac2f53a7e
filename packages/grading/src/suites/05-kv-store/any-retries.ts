/**
 * Random changes of leader while a client writes. The client sends each write again until it is done, perhaps to a node that led before
 * and has lost the entry. Copies of earlier requests arrive in between.
 */

import type { Answer } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import type { RandomOptions } from '../../suite.ts';
import { names } from '../raft/messages.ts';
import { check } from './check.ts';
import { formatId, isSameId, put } from './client-requests.ts';
import type { Cluster, KvScenario } from './cluster.ts';
import { type ClientRequest, checkSameReplies, describe } from './sent-requests.ts';

/** Creates one scenario for every twenty seeds. */
export const anyRetries = ({ seed, seeds }: RandomOptions): KvScenario[] =>
  Array.from({ length: Math.ceil(seeds / 20) }, (_, i) => ({
    seed: seed + i,
    nodes,
    act: (cluster) => writesAgainAndAgain(cluster, new Random(seed + i, 'any retries')),
  }));

const nodes = names(3);

function writesAgainAndAgain(cluster: Cluster, random: Random): void {
  let leader = 'n1';
  const earlier: ClientRequest[] = [];
  cluster.elects(leader);
  for (let seq = 1; seq <= 4; seq++) {
    cluster.passes(60);
    const isCut = random.happens(0.5);
    if (isCut) cluster.disconnects(leader);
    const request = cluster.ask(leader, put('x', `v${seq}`), { session: 's1', seq });
    if (random.happens(0.5)) cluster.askAgain(request, leader);
    if (isCut) leader = changesLeader(cluster, random, leader);
    completes(cluster, request, leader);
    cluster.hasValue(leader, `v${seq}`);
    if (random.happens(0.3)) cluster.sleeps(leader);
    const copies = earlier.filter(() => random.happens(0.5));
    for (const old of copies) cluster.askAgain(old, leader);
    isRepeated(cluster, request, leader, copies.at(-1));
    cluster.hasValue(leader, `v${seq}`);
    earlier.push(request);
  }
}

/** Another node wins an election. Sometimes, the old leader wins the next one. */
function changesLeader(cluster: Cluster, random: Random, old: string): string {
  const other = random.pick(nodes.filter((node) => node !== old));
  cluster.elects(other);
  cluster.passes(20);
  cluster.resetNetwork();
  cluster.passes(120);
  if (random.happens(0.5)) return other;
  cluster.elects(old);
  return old;
}

/** Sends the request again until the client gets its result. */
function completes(cluster: Cluster, request: ClientRequest, leader: string): void {
  const isDone = () => resultsOf(request).length > 0;
  for (let attempt = 0; attempt < 5 && !cluster.within(100, isDone); attempt++) cluster.askAgain(request, leader);
  request.answers = resultsOf(request);
  const index = cluster.written(request, true);
  const isInLog = cluster
    .state(leader)
    .log.some(({ command }) => command.kind === 'write' && isSameId(command.id, request.id));
  check(isInLog, 'unknown-write-confirmed', { ...describe(request), id: formatId(request.id), index });
}

/** Sends the request once more. All replies to it must be the same. */
function isRepeated(cluster: Cluster, request: ClientRequest, leader: string, older?: ClientRequest): void {
  const { length } = resultsOf(request);
  cluster.askAgain(request, leader);
  cluster.within(500, () => resultsOf(request).length > length);
  request.answers = resultsOf(request);
  checkSameReplies(request, request.answers[0], older);
}

/** Leaves out replies of an old leader, which may say at any time that a copy is lost or that its result is unknown. */
const resultsOf = ({ answers }: ClientRequest): Answer[] =>
  answers.filter(({ kind }) => kind !== 'unknown' && kind !== 'not-leader');
