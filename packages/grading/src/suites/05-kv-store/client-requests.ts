/** Short ways to write client requests in scenarios. */
import { escapeInvisible } from '@weekend/protocol/escape-invisible';
import type { Answer, Index, Read, ReadMode, RequestId, Write } from '@weekend/raft';

type Put = Extract<Write, { kind: 'put' }>;

export const put = (key: string, value: string, more: Partial<Pick<Put, 'flags' | 'cas'>> = {}): Put => ({
  kind: 'put',
  key,
  value,
  flags: 0,
  ...more,
});

/** Writes only if the key was last modified at this index. Index 0: only if the key does not exist. */
export const cas = (key: string, value: string, index: Index): Put => put(key, value, { cas: index });

export const remove = (key: string, index?: Index): Write => ({
  kind: 'delete',
  key,
  ...(index !== undefined && { cas: index }),
});

export const removeTree = (prefix: string): Write => ({ kind: 'delete-tree', prefix });

export const get = (key: string, mode: ReadMode): Read => ({ kind: 'get', key, mode });

export const list = (prefix: string, mode: ReadMode): Read => ({ kind: 'list', prefix, mode });

/** The id of a client without exactly-once writes. */
export const noSession: RequestId = { session: null, seq: 1 };

/** `id` can be missing in a student's reply. */
export const isSameId = (id: RequestId | undefined, other: RequestId): boolean =>
  id?.session === other.session && id.seq === other.seq;

/** Returns, for example, `(session "s1", seq 2)`. The id in a student's reply can be missing. */
export const formatId = (id: RequestId | undefined): string =>
  `${id && `(session ${JSON.stringify(id.session)}, seq ${id.seq})`}`;

/** Returns the kind of a reply, with the result if it is `written`. */
export const formatReply = (answer: Answer | undefined): string =>
  answer?.kind === 'written' ? `\`written\` (done: ${answer.done}, index: ${answer.index})` : `\`${answer?.kind}\``;

/** Returns the text in quotation marks. Of a long text, returns both ends and the length. */
export const quote = (text: string): string =>
  escapeInvisible(
    text.length > 40
      ? `${JSON.stringify(`${text.slice(0, 10)}…${text.slice(-10)}`)} (length ${text.length})`
      : JSON.stringify(text),
  );

const quoteIfOdd = (text: string): string => (/^[\w/]{1,40}$/.test(text) ? text : quote(text));

export const keyOf = (ask: Read | Write): string => ('key' in ask ? ask.key : ask.prefix);

/** Returns, for example, `put x=1 (cas 7)`, `get x (stale)` or `delete-tree with prefix "a/"`. */
export function formatRequest(ask: Read | Write, isShort = false): string {
  const key = 'key' in ask || isShort ? quoteIfOdd(keyOf(ask)) : `with prefix ${quote(ask.prefix)}`;
  const request = `${ask.kind} ${key}${ask.kind === 'put' ? `=${quoteIfOdd(ask.value)}` : ''}`;
  if ('mode' in ask) return `${request} (${ask.mode})`;
  return 'cas' in ask && ask.cas !== undefined ? `${request} (cas ${ask.cas})` : request;
}
