/**
 * Implements `/v1/operator/raft/peer`: `PUT` asks the leader to add a node, `DELETE` to remove one, as in Consul. The response only
 * confirms that the request was sent. To see whether the members have changed, read `/status`.
 */
import { clientAddress, type NodeHandle, parseHostPort, type StateSummary } from '@weekend/process';
import type { ChangeMembers, Raft } from '@weekend/raft';
import type { Context, Hono } from 'hono';
import { badRequest, errorResponse, HttpError } from './http-error.ts';
import { jsonResponse } from './responses.ts';

const path = '/v1/operator/raft/peer';

export function membersRoutes(app: Hono, handle: NodeHandle<Raft>): void {
  app.put(path, (context) => request(context, 'add'));
  app.delete(path, (context) => request(context, 'remove'));

  function request({ req, text }: Context, change: ChangeMembers['change']): Response {
    const { id: node = '', address, version } = req.query();
    const { leader, members } = handle.description();
    if (!/^[\w.-]{1,64}$/.test(node))
      return text(`Cannot ${change} a node: ?id= is missing, or not a name of letters, digits, ".", "_" and "-"`, 400);
    // The stages use the names of nodes as the keys of objects.
    if (node in Object.prototype)
      return text(`Cannot ${change} ${node}: this name is reserved. Choose another one.`, 400);
    if (version !== undefined && !/^\d{1,15}$/.test(version))
      return text(`Cannot ${change} ${node}: ?version= is not a whole number`, 400);
    if (typeof leader !== 'string') return text(`Cannot ${change} ${node}: the cluster has no leader. Try again.`, 500);
    const error = change === 'add' ? findAddressError(handle, node, address) : findMajorityError(handle, node);
    if (error) return errorResponse(error);
    const message: ChangeMembers = {
      kind: 'ChangeMembers',
      ...{ change, node, version: Number(version ?? members) },
      ...(address !== undefined && { address }),
    };
    handle.post(clientAddress(handle.id, 'operator'), leader, message);
    return jsonResponse(true);
  }
}

/** Returns why the other nodes could not reach `node` at this address, if there is a reason. */
function findAddressError(handle: NodeHandle<Raft>, node: string, address: string | undefined): HttpError | undefined {
  const nodes = handle.nodes();
  if (address === undefined && nodes.some(([id]) => id === node)) return undefined;
  const at = parseHostPort(address ?? '');
  if (!at || at.port === 0 || !/^[\w.:-]{1,253}$/.test(at.host) || ['0.0.0.0', '::'].includes(at.host))
    return badRequest(
      `Cannot add ${node}: ?address= is missing or invalid. Expected: HOST:PORT, such as 127.0.0.1:7004.`,
    );
  const others = memberNames(handle.description())?.filter((id) => id !== node);
  const hostOf = ({ host }: { host: string }) => (host === 'localhost' ? '127.0.0.1' : host);
  const owner = nodes.find(
    ([id, known]) => others?.includes(id) && hostOf(known) === hostOf(at) && known.port === at.port,
  );
  return owner && new HttpError(409, `Cannot add ${node}: ${address} is the address of ${owner[0]}.`);
}

/** Returns an error if the connected voters would not be a majority without `node`. The cluster would then stop. */
function findMajorityError(handle: NodeHandle<Raft>, node: string): HttpError | undefined {
  const remaining = String(handle.description().voters)
    .split(',')
    .filter((id) => id !== node);
  if (remaining.length === 0) return new HttpError(409, `Cannot remove ${node}: it is the only voter.`);
  const missing = remaining.filter((id) => id !== handle.id && !handle.isConnected(id));
  if (missing.length < remaining.length / 2) return undefined;
  return new HttpError(
    409,
    `Cannot remove ${node}: the remaining nodes would have no majority. Start or remove ${missing.join(', ')} first.`,
  );
}

/** Returns the voters and learners that a node reports, or `undefined` if its state does not contain them. */
export function memberNames({ voters, learners }: StateSummary): string[] | undefined {
  if (typeof voters !== 'string' || typeof learners !== 'string') return undefined;
  return [...voters.split(','), ...learners.split(',')].filter((name) => name !== '');
}
