/**
 * The messages between a client and a node. The connection starts as HTTP (`GET /v1/client` with an upgrade to `weekend-client`).
 * Each frame is a length of four bytes (big-endian) and that many bytes of JSON. A client's frame has `requests` for the connected
 * node or, with `to`, for another node.
 */
import type { Reply, RequestId } from '@weekend/raft';

export const upgradePath = '/v1/client';
export const upgradeName = 'weekend-client';

/** The largest frame from a client. It has room for the largest value, even if every byte must be escaped. */
export const clientFrameLimit = 4 * 1024 * 1024;

/** A frame from a node. The first one contains the leader; another follows when the leader changes. */
export type NodeFrame = LeaderInfo | RejectedRequest | { kind: 'replies'; replies: Reply[] };

/** A request that the node refused without processing it, and the reason. */
export interface RejectedRequest {
  kind: 'refused';
  id: RequestId;
  why: string;
}

/** The node's id, and the leader and term that it knows. */
export interface LeaderInfo {
  kind: 'news';
  node: string;
  leader: string | null;
  term: number;
}
