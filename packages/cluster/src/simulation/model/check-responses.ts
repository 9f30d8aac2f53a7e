/**
 * Compares every response with the model. The committed log gives the order of the writes. So a history is linearizable if each
 * response matches the model at an index between its request and its arrival, and no later request matches an earlier index.
 */
import type { Address, Millis } from '@weekend/protocol';
import { type Index, isLockRead } from '@weekend/raft';
import { type ClientRequest, describeOutcome, describeResponse, toHttp } from '../clients/http-requests.ts';
import type { HttpResult, RunContext } from '../run-context.ts';
import type { Operation, Outcome, StoreModel } from './store-model.ts';

interface Moment {
  tick: number;
  at: Millis;
  /** At the start: an index that is committed. At the end: an index above which no node has applied an entry. */
  index: Index;
}

export interface Call {
  node: Address;
  request: ClientRequest;
  start: Moment;
  end?: Moment & { response: HttpResult };
}

/** The model after an entry. `operation` is missing for an entry that does nothing, such as the retry of a write. */
export interface Step {
  model: StoreModel;
  operation?: string;
  outcome?: Outcome;
}

type AnsweredCall = Required<Call>;

export function checkResponses(run: RunContext, calls: readonly Call[], steps: readonly Step[]): void {
  const lastIndex = steps.at(-1)?.model.index ?? 0;
  const answered = calls.filter(
    (call): call is AnsweredCall => isAnswered(call) && Number(call.end?.index) <= lastIndex,
  );
  /** After each response: the index that a client has seen. */
  const seen = [{ tick: -1, index: 0 }];
  for (const call of answered.sort((a, b) => a.end.tick - b.end.tick)) {
    const from = Math.max(call.start.index, seen.findLast(({ tick }) => tick < call.start.tick)?.index ?? 0);
    const index = findMatch(run, call, steps, from);
    seen.push({ tick: call.end.tick, index: Math.max(index, seen.at(-1)?.index ?? 0) });
    checkHeaders(run, call);
  }
  const sent = Map.groupBy(calls, ({ request }) => nameOf(request));
  for (const [name, entries] of Map.groupBy(steps, ({ operation }) => operation ?? '')) {
    const effective = sent.get(name)?.filter(({ end }) => !end || !hadNoEffect(end.response));
    if (effective && entries.length > effective.length) run.fail('unexpected-write', name);
  }
}

/** Returns the first index at which the model gives the response of this call. Fails the run if there is none. */
function findMatch({ fail, hasIndexes }: RunContext, call: AnsweredCall, steps: readonly Step[], from: Index): Index {
  const { request, end } = call;
  const isWrite = !isRead(request);
  const [name, actual] = [nameOf(request), describeResponse(request, end.response, hasIndexes)];
  const expectedAt = ({ model, outcome }: Step): string =>
    describeOutcome(request, (isWrite && outcome) || model.perform(request), hasIndexes) ?? actual;
  const possible = steps.filter(({ model, operation }) => model.index <= end.index && (!isWrite || operation === name));
  const lowest = 'mode' in request && request.mode !== 'consistent' ? 0 : from + Number(isWrite);
  const recent = possible.filter(({ model }) => model.index >= lowest);
  const match = recent.find((step) => expectedAt(step) === actual);
  if (match) return match.model.index;
  const last = recent.at(-1);
  const detail = `${call.node}: ${toHttp(request).join(' ')}\n→ ${actual || '404'}`;
  if (!last) fail('lost-write', detail);
  else {
    const isOutdated = !isWrite && possible.some((step) => expectedAt(step) === actual);
    fail(isOutdated ? 'not-linearizable' : 'wrong-response', `${detail}\n≠ ${expectedAt(last) || '404'}`);
  }
  return from;
}

/** The index must cover every key of the response, and be new if a blocking query returns early. `?max_stale` must hold. */
function checkHeaders({ fail, hasIndexes }: RunContext, { node, request, start, end }: AnsweredCall): void {
  if (!hasIndexes || !('mode' in request || request.blocking)) return;
  const { headers = {}, text } = end.response;
  const index = Number(headers['X-Consul-Index']);
  const isTooStale = request.maxStale && Number(headers['X-Consul-LastContact']) > request.maxStale;
  const keyIndexes = [...text.matchAll(/"ModifyIndex":(\d+)/g)].map(([, digits]) => Number(digits));
  const isEarly = request.blocking && end.at - start.at < request.blocking.wait;
  const lowest = Math.max(1, ...keyIndexes, isEarly ? Number(request.blocking?.index) + 1 : 0);
  if (isTooStale || !(index >= lowest && index <= Math.max(1, end.index)))
    fail('wrong-response', `${node}: ${toHttp(request).join(' ')}\n→ ${JSON.stringify(headers)}`);
}

/** Returns a text that is equal for a request and for its entry in the log. */
export function nameOf(operation: Operation): string {
  // A node chooses the id of a new session.
  if (operation.kind === 'session-create')
    return JSON.stringify(operation.session, ['name', 'ttl', 'lockDelay', 'behavior']);
  return JSON.stringify(operation, 'kind operations verb key prefix value flags cas index session'.split(' '));
}

const isRead = (request: Operation): boolean =>
  'mode' in request || request.kind === 'session-list' || (request.kind === 'transaction' && isLockRead(request));

/** The API promises that a request with one of these responses did nothing. */
const hadNoEffect = ({ status, text }: HttpResult): boolean =>
  status === 'refused' || status === 429 || status === 501 || status === 507 || text.startsWith('No cluster leader');

const isAnswered = ({ end }: Call): boolean =>
  end !== undefined &&
  end.response.status !== 'reset' &&
  !hadNoEffect(end.response) &&
  !/tell whether/.test(end.response.text);
