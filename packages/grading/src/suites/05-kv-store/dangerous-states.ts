/** States of a cluster in which mistakes are likely. The explorer tries every order of events from there. */

import type { KeyValue, Message, RequestId } from '@weekend/raft';
import { findMissingFeatures, withoutFeatures } from '@weekend/raft';
import type { RuleViolation } from '../../suite.ts';
import { equalStateMachines, noDuplicateWrites, noLostWrites, noStaleReads } from './client-invariants.ts';
import { get, put } from './client-requests.ts';
import type { Cluster } from './cluster.ts';
import { exploreFromState, requests } from './explore-from-state.ts';
import { forNewLeaders, forReads, forSteppingDown, forWrites } from './node.ts';

/**
 * n1 still thinks that it is the leader. For an earlier read it sent a heartbeat to n3, and the answer has not arrived yet.
 * n2 is the new leader, with n3's vote. n1 and n2 are cut off from each other. One client writes to n2, another reads from n1.
 */
export const outdatedLeader = (stage: KeyValue): RuleViolation | undefined =>
  exploreFromState(stage, {
    needs: forReads,
    begin(cluster) {
      writesTwice(cluster);
      cluster.holds((packet) => isAppend(packet) || packet.to === 'n1');
      cluster.ask('n1', get('x', 'consistent'));
      cluster.passes(3);
      cluster.loses((packet) => isAppend(packet) || packet.from === 'n2');
      cluster.elects('n2');
      cluster.loses(({ from, to }) => from === 'n1' || (from === 'n2' && to === 'n1'));
    },
    waiting: 'c3 waits at n1: get x (consistent)',
    links: { n1: ['n3'], n2: ['n3'], n3: ['n1', 'n2'] },
    requests: [requests('c4', 'n1', get('x', 'consistent')), requests('c5', 'n2', put('x', 'c'))],
    latest: 'b',
    invariants: [noStaleReads],
  });

/**
 * n1 confirmed to a client that x is b, and crashed. n2 is the new leader. It has the entry but does not know that it is
 * committed.
 */
export const newlyElected = (stage: KeyValue): RuleViolation | undefined =>
  exploreFromState(stage, {
    needs: forNewLeaders,
    begin(cluster) {
      writesTwice(cluster);
      cluster.holds(isAppend);
      cluster.elects('n2');
      cluster.loses(({ from, to }) => from === 'n1' || to === 'n1');
    },
    links: { n2: ['n3'], n3: ['n2'] },
    requests: [
      requests('c3', 'n2', get('x', 'consistent')),
      requests('c4', 'n2', withoutFeatures(get('x', 'default'), findMissingFeatures(stage))),
    ],
    latest: 'b',
    invariants: [noStaleReads],
  });

/**
 * n1 still thinks that it is the leader and has an entry that no other node has. n2 is the new leader, with n3's vote. One
 * client writes to n1, another to n2. n1 and n3 are cut off from each other.
 */
export const overwritten = (stage: KeyValue): RuleViolation | undefined =>
  exploreFromState(stage, {
    needs: forSteppingDown,
    begin(cluster) {
      cluster.passes(100);
      cluster.holds((packet) => isAppend(packet) || packet.to === 'n1');
      cluster.ask('n1', put('x', 'a'));
      cluster.loses(() => true);
      cluster.elects('n2');
      cluster.loses(() => true);
    },
    links: { n1: ['n2'], n2: ['n1', 'n3'], n3: ['n2'] },
    requests: [requests('c2', 'n1', put('x', 'b'), as('s2')), requests('c3', 'n2', put('x', 'c'), as('s3'))],
    latest: '',
    invariants: [noLostWrites],
  });

/**
 * n1 added two writes to its own log and to n2's. It crashed before n3 received them and before it answered the clients. n2
 * is the new leader, and one of the two clients sends its write again.
 */
export const duplicateInLog = (stage: KeyValue): RuleViolation | undefined =>
  exploreFromState(stage, {
    needs: forWrites,
    begin(cluster) {
      cluster.puts('n1', put('x', 'a'), as('s1'));
      cluster.passes(100);
      cluster.holds((packet) => packet.to !== 'n2' || !isAppend(packet));
      cluster.ask('n1', put('x', 'b'), as('s2'));
      cluster.ask('n1', put('x', 'c'), as('s3'));
      cluster.passes(3);
      cluster.loses(() => true);
      cluster.holds(isAppend);
      cluster.elects('n2');
      cluster.loses(({ from, to }) => from === 'n1' || to === 'n1');
    },
    links: { n2: ['n3'], n3: ['n2'] },
    requests: [requests('c2', 'n2', put('x', 'b'), as('s2'))],
    latest: 'a',
    invariants: [noDuplicateWrites, equalStateMachines],
  });

/** x is a on all nodes. Then n1 confirms to a client that x is b, but n2 and n3 do not know yet that this entry is committed. */
function writesTwice(cluster: Cluster): void {
  cluster.puts('n1', put('x', 'a'));
  cluster.passes(100);
  cluster.puts('n1', put('x', 'b'));
  cluster.loses(() => true);
}

const isAppend = ({ message }: { message: Message }): boolean => message.kind === 'AppendEntries';

const as = (session: string): RequestId => ({ session, seq: 1 });
