/** Tests the responses to a change of the members that is lost, or that other changes overtake between two of its checks. */
import { EventEmitter } from 'node:events';
import type { NodeHandle, StateSummary } from '@weekend/process';
import type { ChangeMembers, Raft } from '@weekend/raft';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { ApiRequest, Handler, Router } from '../router.ts';
import { membersRoutes } from './members-routes.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/**
 * Sends a request about n4 to the node `id`, whose state is `first`. After each request to the leader, the node passes through the
 * next list of states. Returns the response and the versions of the requests.
 */
async function ask(method: string, id: string, first: StateSummary, ...afterRequests: StateSummary[][]) {
  let description = first;
  const [events, versions] = [new EventEmitter(), [] as number[]];
  const handle = {
    id,
    nodes: () => [['n4', {}]],
    isConnected: () => true,
    description: () => description,
    onChange(listener: () => void) {
      events.on('change', listener);
      return () => events.off('change', listener);
    },
    post(_client: string, _to: string, { version }: ChangeMembers) {
      versions.push(version);
      for (description of afterRequests.shift() ?? []) events.emit('change');
    },
  };
  let handlers: Record<string, Handler> = {};
  const routes = { add: (_path: string, added: typeof handlers) => (handlers = added) };
  membersRoutes(routes as unknown as Router, handle as unknown as NodeHandle<Raft>, 3_000);
  const request = { parameters: new URLSearchParams('id=n4'), outgoing: new EventEmitter() } as unknown as ApiRequest;
  const response = Promise.resolve(handlers[method]?.(request)).then(
    (sent) => (sent as { json: boolean }).json,
    (error) => error.message,
  );
  await vi.runAllTimersAsync();
  expect(events.listenerCount('change')).toBe(0);
  return [await response, versions];
}

const stateWith = (learners: string) => (version: number) => ({
  leader: 'n1',
  voters: 'n1',
  learners,
  members: version,
  membersIndex: version,
  commitIndex: version,
});
const [absentIn, listedIn] = [stateWith(''), stateWith('n4')];
const pending = (state: StateSummary) => ({ ...state, commitIndex: Number(state.membersIndex) - 1 });
const unknown = expect.stringMatching(/^Cannot tell whether n4 was/);

const changes = [
  { method: 'PUT', before: absentIn, after: listedIn },
  { method: 'DELETE', before: listedIn, after: absentIn },
];

test.for(changes)('$method returns true only after the commit', async ({ method, before, after }) => {
  for (const id of ['n1', 'n4']) {
    expect(await ask(method, id, before(1), [pending(after(2))])).toEqual([unknown, [1]]);
    expect(await ask(method, id, before(1), [pending(after(2)), after(2)])).toEqual([true, [1]]);
  }
});

test.for(changes)('$method is not repeated after another client has undone it', async ({ method, before, after }) => {
  expect(await ask(method, 'n1', before(1), [after(2), before(3)])).toEqual([true, [1]]);
  // Version 3 can also follow the version 2 of another leader.
  expect(await ask(method, 'n1', before(1), [pending(after(2)), before(3)])).toEqual([unknown, [1]]);
});

test.for(changes)('$method is repeated if a new leader has deleted its entry', async ({ method, before, after }) => {
  const lost = [pending(after(2)), before(1), before(3)];
  expect(await ask(method, 'n1', before(1), lost, [after(4)])).toEqual([true, [1, 3]]);
});

test.for(changes)('$method does not rely on an earlier change that is not committed', async ({ method, after }) => {
  expect(await ask(method, 'n1', pending(after(2)))).toEqual([expect.stringContaining('an earlier change'), []]);
});

test('a follower that removes itself believes only the notice of a later removal', async () => {
  const notified = (removedInVersion: number) => [{ ...pending(absentIn(2)), removedInVersion }];
  expect(await ask('DELETE', 'n4', listedIn(1), notified(2))).toEqual([true, [1]]);
  expect(await ask('DELETE', 'n4', listedIn(1), notified(1))).toEqual([unknown, [1]]);
  expect(await ask('DELETE', 'n2', listedIn(1), notified(2))).toEqual([unknown, [1]]);
});
