/** Checks the replies to repeated requests. A copy gets the same reply as the original, and changes nothing. */
import type { Answer } from '@weekend/raft';
import { check } from './check.ts';
import { formatId, formatReply, formatRequest, get } from './client-requests.ts';
import type { ClientRequest, Cluster } from './cluster.ts';

/** Sends the same request to this node, and checks that the reply is the same as the first one. */
export function isAnsweredAgain(cluster: Cluster, asked: ClientRequest, node: string): void {
  const [first] = asked.answers;
  asked.answers.length = 0;
  cluster.askAgain(asked, node);
  checkSame(asked, first, cluster.answered(asked));
}

/** Checks that all replies to one request are the same. */
export function agree(asked: ClientRequest): void {
  for (const answer of asked.answers) checkSame(asked, asked.answers[0], answer);
}

function checkSame({ ask, id }: ClientRequest, one: Answer | undefined, other: Answer): void {
  const values = { request: formatRequest(ask), id: formatId(id), first: formatReply(one), second: formatReply(other) };
  check(isSame(one, other), 'different-reply-to-copy', values);
}

const isSame = (one: Answer | undefined, other: Answer): boolean =>
  one?.kind === 'written' && other.kind === 'written' && one.done === other.done && one.index === other.index;

/** Checks the value of a key on one node. */
export function hasValue(cluster: Cluster, node: string, key: string, value: string | undefined): void {
  const asked = cluster.ask(node, get(key, 'stale'));
  const answer = cluster.answered(asked);
  const found = answer.kind === 'read' ? answer.pairs[0]?.value : undefined;
  const values = { node, request: `get ${key}`, found: found ?? null, expected: value ?? null };
  check(found === value, 'wrong-value', values);
}
