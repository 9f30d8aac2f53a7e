/**
 * Converts the requests and replies of the clients into a history for the linearizability checker, and into lines of a
 * trace.
 */
import { type Budget, type KvInput, type KvOutput, kvModel, linearizable, type Operation } from '@weekend/checkers';
import type { Millis } from '@weekend/protocol';
import { type Answer, electionTimeout } from '@weekend/raft';
import type { CheckFailed } from '../../check.ts';
import type { Story } from '../../suite.ts';
import { event, failure } from './check.ts';
import { formatRequest } from './client-requests.ts';
import { describeAnswer } from './plain-events.ts';
import { type Client, knew, type ObservedRequest } from './simulated-client.ts';

/** The story contains the requests that prove the mistake, in order of their start. */
export interface Judgement extends Story {
  failure: CheckFailed;
}

/** The maximum number of steps of the checker: more than a hundred times what a run of a correct store needs. */
const usual: Budget = { steps: 300_000 };

/** Returns undefined if the history is linearizable, otherwise the failure. */
export function judge(clients: readonly Client[], budget: Budget = usual): Judgement | undefined {
  const rows = clients.flatMap((client) => {
    const { me, seen, waiting, abandoned } = client;
    const pending = waiting && waiting.ask.kind !== 'get' ? [{ ...waiting, ...knew(client, waiting.ask) }] : [];
    return [...seen.filter(({ ask }) => !isStale(ask)), ...abandoned, ...pending].map((request) => rowOf(me, request));
  });
  const history = rows.map(({ operation }) => operation);
  const verdict = linearizable(history, kvModel, budget);
  if (verdict.kind === 'ok') return undefined;
  if (verdict.kind === 'unknown') return { failure: failure('not-decided', { why: verdict.words }), story: [] };
  const core = verdict.evidence.operations.map((i) => rows[i] as Row);
  const found = new Set(core.map(({ operation: { completion } }) => completion.kind === 'ok' && completion.output));
  const guilty = rows.filter((row) => core.includes(row) || (row.writes !== undefined && found.has(row.writes)));
  // Only the last reply can be marked, because the earlier ones do not contradict each other yet.
  const last = Math.max(...core.map(({ at }) => at));
  guilty.sort((a, b) => a.since - b.since);
  const sentences = guilty.map(({ plain, at }) => ({ text: plain, isRoutine: at !== last }));
  return { failure: failure('not-linearizable'), story: guilty.map(({ short }) => short), sentences };
}

/** A stale read guarantees nothing, so it is not checked. */
const isStale = (ask: ObservedRequest['ask']): boolean => ask.kind === 'get' && ask.mode === 'stale';

interface Row {
  operation: Operation<KvInput, KvOutput>;
  since: Millis;
  /** The value of a put. All puts have different values. */
  writes: string | undefined;
  /** The time of the reply, or 0. */
  at: Millis;
  short: string;
  plain: string;
}

/**
 * The longest time in milliseconds for which a leader uses its lease, if its clock is 10 % slow. A default read can
 * return data that is this old. Therefore, the history contains such a read as if it had started earlier by this time.
 */
const lease = electionTimeout.min / 0.9;

/** Without an `answer`, the request is a write that may have been applied, or may be applied later. */
function rowOf(me: string, { ask, since, at = 0, answer, before }: Unfinished): Row {
  const input = inputOf(ask, before);
  const isLeased = ask.kind === 'get' && ask.mode === 'default';
  const operation: Row['operation'] = {
    // A client continues while a write without a result may still be executed.
    process: isLeased ? `${me}, by lease` : answer ? me : `${me}, since ${since}`,
    input,
    call: isLeased ? since - lease : since,
    completion: answer ? { kind: 'ok', at, output: outputOf(input, answer) } : { kind: 'info' },
  };
  const request = formatRequest(ask);
  const short = `${me} from ${ms(since)}${answer ? ` to ${ms(at)}` : ''} ms: ${request} → ${formatAnswer(answer)}`;
  const reply = answer
    ? event('kv-reply-at', { ms: Math.round(at), reply: describeAnswer(answer, {}) })
    : event('kv-never');
  const plain = event('kv-operation', { client: me, ms: Math.round(since), request, reply });
  return { operation, since, at, writes: ask.kind === 'put' ? ask.value : undefined, short, plain };
}

type Unfinished = Pick<ObservedRequest, 'ask' | 'since'> & Partial<ObservedRequest>;

function inputOf(ask: ObservedRequest['ask'], before: string | null | undefined): KvInput {
  switch (ask.kind) {
    case 'put':
      return before === undefined
        ? { kind: 'put', key: ask.key, value: ask.value }
        : { kind: 'cas', key: ask.key, from: before, to: ask.value };
    case 'get':
    case 'delete':
      return { kind: ask.kind, key: ask.key };
    case 'list':
    case 'delete-tree':
      throw new Error(`Cannot check a ${ask.kind}: histories do not contain this operation`);
    default:
      return ask satisfies never;
  }
}

function outputOf(input: KvInput, answer: Answer): KvOutput {
  if (input.kind === 'get') return answer.kind === 'read' ? (answer.pairs[0]?.value ?? null) : null;
  return input.kind === 'cas' && answer.kind === 'written' ? answer.done : null;
}

function formatAnswer(answer: Answer | undefined): string {
  if (answer?.kind === 'read') return answer.pairs[0]?.value ?? 'nothing';
  if (answer?.kind === 'written') return answer.done ? `written at ${answer.index}` : 'refused';
  return answer?.kind ?? 'no answer';
}

const ms = (time: Millis): string => time.toFixed(1);
