/** Implements Consul's `/v1/status/…` and `/v1/operator/raft/configuration`: the leader and the members of Raft. */
import { formatHostPort, type NodeHandle } from '@weekend/process';
import type { Raft } from '@weekend/raft';
import { leaderAddress, raftServers } from '../cluster-members.ts';
import type { Router } from '../router.ts';
import { jsonResponse } from './responses.ts';

export function statusRoutes(routes: Router, node: NodeHandle<Raft>): void {
  routes.add('/v1/status/leader', { GET: () => jsonResponse(leaderAddress(node)) });
  routes.add('/v1/status/peers', {
    GET: () => jsonResponse(raftServers(node).map(({ address }) => formatHostPort(address))),
  });
  routes.add('/v1/operator/raft/configuration', {
    GET() {
      const { leader, membersIndex } = node.description();
      const Servers = raftServers(node).map(({ name, address, isVoter }) => ({
        ID: name,
        Node: name,
        Address: formatHostPort(address),
        Leader: name === leader,
        ProtocolVersion: '3',
        Voter: isVoter,
      }));
      return jsonResponse({ Servers, Index: membersIndex });
    },
  });
}
