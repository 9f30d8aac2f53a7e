import { expect, test } from 'vitest';
import type { Request } from '../../../../../solutions/99-own-raft/own-raft.ts';
import { History } from './history.ts';
import { LogRules } from './log-rules.ts';

/** The log has `y=a`, `y=b` and a copy of `y=a`. n1 has committed `count` of them, and then answers a get with "a". */
function readAfterCommits(count: number) {
  const logs = new LogRules();
  const history = new History(logs);
  const begin = (client: number, op: { op: 'get' } | { op: 'put'; value: string }): Request => {
    history.begin({ kind: 'Request', client, seq: 1, key: 'y', ...op });
    return history.find({ client, seq: 1 }) as Request;
  };
  const write = (client: number, value: string): Request => {
    const request = begin(client, { op: 'put', value });
    logs.commits.push({ request, node: 'n2', term: 1, isOld: false });
    history.checkReply('n2', `c${client}`, { kind: 'Done', seq: 1 });
    return request;
  };
  const [a, b] = [write(1, 'a'), write(2, 'b')] as [Request, Request];
  logs.commits.push({ request: a, node: 'n2', term: 1, isOld: false });
  const committed = [a, b, a].slice(0, count);
  logs.views.set('n1', { term: 1, isLeader: true, log: committed, committed });
  begin(3, { op: 'get' });
  return history.checkReply('n1', 'c3', { kind: 'Value', seq: 1, value: 'a' })?.mistake?.id;
}

test('an old value comes from a repeated write only if the node has committed the copy', () => {
  expect([readAfterCommits(1), readAfterCommits(3)]).toEqual(['stale-read', 'applied-twice']);
});
