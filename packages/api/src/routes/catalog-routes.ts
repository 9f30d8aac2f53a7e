/**
 * Implements the reads of Consul's `/v1/catalog/…`, `/v1/health/…` and `/v1/coordinate/…`. This data is not in the log: each
 * node reports its own view, with its own index.
 */
import type { NodeHandle } from '@weekend/process';
import type { Raft } from '@weekend/raft';
import { blockingQuery, nextPoll } from '../blocking-query.ts';
import type { Member } from '../cluster-members.ts';
import { HttpError } from '../http-error.ts';
import { datacenter, decodeName, parseReadOptions } from '../requests/query.ts';
import type { ApiRequest, Handler, Router } from '../router.ts';
import {
  catalogServiceAsJson,
  checkAsJson,
  coordinateAsJson,
  healthOf,
  nodeAsJson,
  serviceAsJson,
  serviceName,
} from './member-json.ts';
import { jsonResponse, readHeaders } from './responses.ts';

/** Returns the body of a response. */
type View = (members: Member[], request: ApiRequest) => unknown;

const catalogViews: Record<string, View> = {
  '/v1/catalog/nodes': (members) => members.map(nodeAsJson),
  '/v1/catalog/node/'(members, request) {
    const [member] = selectNode(members, request);
    if (!member) return null;
    return { Node: nodeAsJson(member), Services: isServer(member) ? { [serviceName]: serviceAsJson(member) } : {} };
  },
  '/v1/catalog/services': (members) => (members.some(isServer) ? { [serviceName]: [] } : {}),
  '/v1/catalog/service/': (members, request) => selectService(members, request).map(catalogServiceAsJson),
  '/v1/health/node/': (members, request) => selectNode(members, request).map(checkAsJson),
  '/v1/health/service/'(members, request) {
    const includesFailed = /^(0|f|false)$/i.test(request.parameters.get('passing') ?? 'false');
    return selectService(members, request)
      .filter(({ status }) => includesFailed || status === 'alive')
      .map((member) => ({ Node: nodeAsJson(member), Service: serviceAsJson(member), Checks: [checkAsJson(member)] }));
  },
  '/v1/health/state/'(members, { name }) {
    const state = decodeName(name, 'check state');
    return members.filter((member) => state === 'any' || state === healthOf(member)).map(checkAsJson);
  },
};

const coordinateViews: Record<string, View> = {
  '/v1/coordinate/nodes': coordinatesOf,
  '/v1/coordinate/node/'(members, request) {
    const found = coordinatesOf(selectNode(members, request));
    if (found.length === 0) throw new HttpError(404, '');
    return found;
  },
};

export function catalogRoutes(routes: Router, node: NodeHandle<Raft>, members: () => Member[]): void {
  const present = (): Member[] => members().filter(({ status }) => status !== 'left');
  // Coordinates change with every probe, which must not wake the queries of the catalog.
  const withoutCoordinates = (): Member[] => present().map((member) => ({ ...member, coordinate: undefined }));
  routes.add('/v1/catalog/datacenters', { GET: () => jsonResponse([datacenter]) });
  for (const [path, view] of Object.entries(catalogViews))
    routes.add(path, { GET: createHandler(node, withoutCoordinates, view) });
  for (const [path, view] of Object.entries(coordinateViews))
    routes.add(path, { GET: createHandler(node, present, view) });
}

/** Returns a handler whose index grows whenever the result of `members` has changed. */
function createHandler(node: NodeHandle<Raft>, members: () => Member[], view: View): Handler {
  let last = { text: '', index: 0 };
  function currentIndex(): number {
    const text = JSON.stringify(members());
    if (text !== last.text) last = { text, index: Math.max(last.index + 1, Number(node.description().lastIndex ?? 0)) };
    return last.index;
  }
  return async (request) => {
    const { parameters, outgoing } = request;
    for (const name of ['filter', 'near'])
      if (parameters.get(name)) throw new HttpError(501, `?${name} is not supported. Send the request without it.`);
    const { index, wait } = parseReadOptions(parameters);
    // A higher index comes from another node or an earlier start, so the client gets the current view at once.
    await blockingQuery(outgoing, wait, { read: currentIndex, isNew: (now) => now !== index, change: nextPoll });
    // Nodes have no metadata.
    const selected = parameters.has('node-meta') ? [] : members();
    const knownLeader = typeof node.description().leader === 'string';
    return jsonResponse(view(selected, request), readHeaders(currentIndex(), knownLeader));
  };
}

const isServer = ({ raftPort }: Member): boolean => raftPort !== undefined;

const selectNode = (members: Member[], { name }: ApiRequest): Member[] =>
  members.filter((member) => member.name === decodeName(name, 'node name'));

const selectService = (members: Member[], { name, parameters }: ApiRequest): Member[] =>
  decodeName(name, 'service name') === serviceName && !parameters.has('tag') ? members.filter(isServer) : [];

function coordinatesOf(members: Member[]): object[] {
  return members.flatMap(({ name, coordinate }) =>
    coordinate ? [{ Node: name, Segment: '', Coord: coordinateAsJson(coordinate) }] : [],
  );
}
