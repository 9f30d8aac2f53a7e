/** Records the clients' requests and checks their replies. A request begins when it first reaches a node, and ends when a node sends its answer. */
import { type KvInput, type KvOutput, kvModel, linearizable, type Operation } from '@weekend/checkers';
import type { Address } from '@weekend/protocol';
import { formatValue, shortFormatter } from '@weekend/trace-view/text';
import type { Reply, Request, View } from '../../../../../solutions/99-own-raft/own-raft.ts';
import type { CheckFailed } from '../../check.ts';
import { failure } from './check.ts';
import type { LogRules } from './log-rules.ts';
import { nameRequest } from './notation.ts';
import type { FindRequest } from './read-view.ts';

interface RecordedRequest {
  request: Request;
  call: number;
  /** A repeated request can get several answers. */
  answers: { at: number; output: KvOutput; to: Address }[];
  isRefused?: true;
}

export class History {
  /** The requests of each client, in the order of `seq`. */
  readonly #clients: RecordedRequest[][] = [];
  readonly #logs: LogRules;
  #time = 0;

  constructor(logs: LogRules) {
    this.#logs = logs;
  }

  readonly find: FindRequest = (value) => {
    const { client, seq } = (value ?? {}) as Request;
    return this.#clients[client]?.[seq - 1]?.request;
  };

  /** Returns false if the client may not send this request yet, which happens only in a shortened run. */
  begin(request: Request): boolean {
    if (this.find(request)) return true;
    const earlier = this.#clients[request.client] ?? [];
    if (request.seq !== earlier.length + 1 || earlier.at(-1)?.answers.length === 0) return false;
    this.#clients[request.client] = [...earlier, { request: { ...request }, call: this.#time++, answers: [] }];
    return true;
  }

  countAnswers({ client, seq }: Request): number {
    return this.#clients[client]?.[seq - 1]?.answers.length ?? 0;
  }

  hasAnswerAt({ client, seq }: Request, addresses: readonly Address[]): boolean {
    return this.#clients[client]?.[seq - 1]?.answers.some(({ to }) => addresses.includes(to)) === true;
  }

  /** Returns whether the client has an answer, or a `NotLeader`. */
  hasReply(request: Request): boolean {
    return this.countAnswers(request) > 0 || this.#clients[request.client]?.[request.seq - 1]?.isRefused === true;
  }

  checkReply(node: Address, to: Address, reply: Reply): CheckFailed | undefined {
    const recorded = this.#clients[Number.parseInt(to.slice(1), 10)]?.at(-1);
    if (recorded && reply.kind === 'NotLeader' && reply.seq === recorded.request.seq) recorded.isRefused = true;
    if (!recorded || reply.kind === 'NotLeader' || (reply.seq >= 1 && reply.seq < recorded.request.seq))
      return undefined;

    const { request, answers } = recorded;
    const values = { node, request: nameRequest(request) };
    const isValue = reply.kind === 'Value' && (typeof reply.value === 'string' || reply.value === null);
    if (reply.seq !== request.seq || !(request.op === 'get' ? isValue : reply.kind === 'Done'))
      return failure('wrong-reply', { ...values, seq: request.seq, reply: shortFormatter.message(reply) });

    answers.push({ at: this.#time++, output: reply.kind === 'Value' ? reply.value : null, to });
    if (reply.kind === 'Value') return this.#checkValue(node, request, reply.value);
    if (this.#logs.commits.some((commit) => commit.request === request)) return undefined;
    const { log } = this.#logs.views.get(node) as View;
    return failure('done-before-commit', { ...values, isInLog: log.includes(request) });
  }

  /** The newest value is always right. For an older one, the checker decides. The committed writes then explain the mistake. */
  #checkValue(node: Address, get: Request, value: string | null): CheckFailed | undefined {
    const all = this.#logs.commits
      .map(({ request }) => request)
      .filter(({ op, key }) => op !== 'get' && key === get.key);
    const writes = [...new Set(all)];
    const seen = listValues(writes).lastIndexOf(value);
    if (seen === writes.length || (seen >= 0 && this.#isLinearizable(get.key))) return undefined;

    const values = { node, request: nameRequest(get), value: formatValue(value) };
    const { views, leaders } = this.#logs;
    const { term, committed } = views.get(node) as View;
    // If the key once had this value, a copy that this node has not committed cannot have restored it.
    const repeated = findRepeatedWrite(seen < 0 ? all : committed.filter((each) => all.includes(each)), value);
    if (repeated) return failure('applied-twice', { ...values, write: nameRequest(repeated) });
    const missed = writes[seen];
    if (!missed) return failure('wrong-value', { ...values, newest: formatValue(listValues(writes).at(-1)) });

    const isOutdated = term < Math.max(...leaders.keys()) || leaders.get(term) !== node;
    if (committed.includes(missed) && value === null && listValues(writes).at(-1) === '')
      return failure('empty-value', { ...values, write: nameRequest(missed) });
    const cause = committed.includes(missed) ? 'not-applied' : isOutdated ? 'outdated' : 'not-committed';
    return failure('stale-read', { ...values, write: nameRequest(missed), cause });
  }

  #isLinearizable(key: string): boolean {
    const committed = new Set(this.#logs.commits.map(({ request }) => request));
    const history = this.#clients.flat().flatMap(({ request, call, answers }): Operation<KvInput, KvOutput>[] => {
      if (request.key !== key) return [];
      const operation = { process: `c${request.client}`, input: { ...request, kind: request.op } as KvInput, call };
      const answered = answers.map(({ at, output }) => ({
        ...operation,
        completion: { kind: 'ok' as const, at, output },
      }));
      if (request.op === 'get' || !committed.has(request)) return answered;
      return [answered[0] ?? { ...operation, completion: { kind: 'info' } }];
    });
    return linearizable(history, kvModel, { steps: 200_000 }).kind !== 'illegal';
  }
}

/** Returns a repeated write that explains the value, if the node has applied some of the copies in its log. */
function findRepeatedWrite(all: readonly Request[], value: string | null): Request | undefined {
  let right: string | null = null;
  let wrong: [value: string, repeated: Request][] = [];
  for (const [i, write] of all.entries()) {
    const next = wrong.map(([before, repeated]): [string, Request] => [applyWrite(before, write), repeated]);
    if (all.indexOf(write) < i) next.push([applyWrite(right, write), write], ...wrong);
    else right = applyWrite(right, write);
    wrong = [...new Map(next.filter(([each]) => each !== right && value?.startsWith(each)))];
    const found = wrong.find(([each]) => each === value);
    if (found) return found[1];
  }
  return undefined;
}

/** Returns the value of a key before the first write, and after each one. */
function listValues(writes: readonly Request[]): (string | null)[] {
  const values: (string | null)[] = [null];
  for (const write of writes) values.push(applyWrite(values.at(-1) ?? null, write));
  return values;
}

const applyWrite = (value: string | null, write: Request): string =>
  (write.op === 'put' ? '' : (value ?? '')) + (write.op === 'get' ? '' : write.value);
