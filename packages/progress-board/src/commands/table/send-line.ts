/** Sends a typed line once. The HTTP API would repeat it, and a line from the smaller side of a partition would then survive. */
import { randomUUID } from 'node:crypto';
import { Connection } from '@weekend/client/connection';
import { lineKey } from '@weekend/raft/deploy-table';

/** `not-sent`: no leader has received the line. `unconfirmed`: a leader may have it in its log. */
export type LineResult = 'saved' | 'not-sent' | 'unconfirmed';

const timeoutMs = 7_000;

/** `node` is `host:port` of the student's own node, which forwards the line to `leader`. */
export function sendLine(node: string, leader: string, line: string): Promise<LineResult> {
  const { promise, resolve } = Promise.withResolvers<LineResult>();
  let isSent = false;
  const giveUp = (): void => resolve(isSent ? 'unconfirmed' : 'not-sent');
  const timer = setTimeout(giveUp, timeoutMs);
  const ask = { kind: 'put', key: lineKey, value: Buffer.from(line).toString('latin1'), flags: 0 } as const;
  const connection = new Connection({
    node,
    onLeaderInfo() {
      if (!isSent) connection.send({ kind: 'Request', id: { session: randomUUID(), seq: 1 }, ask }, leader);
      isSent = true;
    },
    onReply: ({ answer: { kind } }) =>
      resolve(kind === 'written' ? 'saved' : kind === 'not-leader' ? 'not-sent' : 'unconfirmed'),
    onRefused: () => resolve('not-sent'),
    onLost: giveUp,
  });
  return promise.finally(() => {
    clearTimeout(timer);
    connection.close();
  });
}
