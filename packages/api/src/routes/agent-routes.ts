/** Implements Consul's `/v1/agent/self` and `/v1/agent/members`, for `consul info`, `members`, `lock` and `watch`. */
import type { NodeHandle } from '@weekend/process';
import type { Raft } from '@weekend/raft';
import { leaderAddress, type Member, namesIn } from '../cluster-members.ts';
import { datacenter } from '../requests/query.ts';
import type { Router } from '../router.ts';
import { consulVersion, coordinateAsJson, memberAsJson } from './member-json.ts';
import { jsonResponse } from './responses.ts';

export function agentRoutes(routes: Router, node: NodeHandle<Raft>, members: () => Member[]): void {
  routes.add('/v1/agent/members', { GET: () => jsonResponse(members().map(memberAsJson)) });
  routes.add('/v1/agent/self', {
    GET() {
      const self = members().find(({ name }) => name === node.id);
      return jsonResponse({
        Config: { Datacenter: datacenter, NodeName: node.id, NodeID: node.id, Server: true, Version: consulVersion },
        Coord: self?.coordinate ? coordinateAsJson(self.coordinate) : null,
        Member: self ? memberAsJson(self) : null,
        Stats: statistics(node, members()),
        Meta: {},
      });
    },
  });
}

/** Returns the sections that `consul info` prints. */
function statistics(node: NodeHandle<Raft>, members: readonly Member[]): object {
  const { role, term, commitIndex, lastApplied, lastIndex, snapshotIndex, voters } = node.description();
  const count = (status: Member['status']): number => members.filter((member) => member.status === status).length;
  return {
    consul: asStrings({ leader: role === 'leader', leader_addr: leaderAddress(node), server: true }),
    raft: asStrings({
      state: String(role).replace(/^./, (first) => first.toUpperCase()),
      term,
      commit_index: commitIndex,
      applied_index: lastApplied,
      last_log_index: lastIndex,
      last_snapshot_index: snapshotIndex,
      num_peers: namesIn(voters).filter((name) => name !== node.id).length,
    }),
    serf_lan: asStrings({ members: members.length, failed: count('failed'), left: count('left') }),
  };
}

const asStrings = (values: object): Record<string, string> =>
  Object.fromEntries(Object.entries(values).map(([name, value]) => [name, String(value)]));
