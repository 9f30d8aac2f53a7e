/** Converts the text of a history file into a history and the model to check it with. */
import { type Event, type EventPair, type LogFormat, matchReports, toOperation } from '../event.ts';
import type { Operation } from '../history.ts';
import { type KvInput, type KvOutput, keyValueStore } from '../models/kv.ts';
import type { Model } from '../models/model.ts';
import {
  keyedRegisterModel,
  type RegisterInput,
  type RegisterOutput,
  registerModel,
  type Value,
} from '../models/register.ts';
import { texts } from '../texts/texts.ts';
import { lineError } from './line-error.ts';
import { kvLogFormat, registerLogFormat } from './log-formats.ts';
import { parseEvents } from './read-history.ts';
import { separateKeys } from './separate-keys.ts';

export interface Log<State, Input, Output> {
  readonly history: Operation<Input, Output>[];
  readonly model: Model<State, Input, Output>;
}

/** Reads a log of one register, or of one register for each key. Throws a SyntaxError that names the line. */
export function registerLog(text: string): Log<Value, RegisterInput, RegisterOutput> {
  return toRegisterLog(readEvents(text));
}

/** Reads a log of a key-value store. Throws a SyntaxError that names the line. */
export function kvLog(text: string): Log<string | null, KvInput, KvOutput> {
  return toKvLog(readEvents(text));
}

/** A log whose model was detected from its operations, and the name of the model. */
export interface DetectedLog extends Log<unknown, unknown, unknown> {
  readonly name: 'register' | 'kv';
}

/** Reads a log and detects its model from the names of its operations. Throws a SyntaxError that names the line. */
export function detectLog(text: string): DetectedLog {
  const events = readEvents(text);
  const unknown = events.find(({ f }) => !registerNames.includes(f) && !kvNames.includes(f));
  if (unknown !== undefined) throw lineError(unknown.line, texts.noModel(unknown.f, registerNames, kvNames));
  const isStore = events.some(({ f }) => !registerNames.includes(f));
  const log = isStore ? toKvLog(events) : toRegisterLog(events);
  return { ...(log as Log<unknown, unknown, unknown>), name: isStore ? 'kv' : 'register' };
}

const registerNames = ['read', 'write', 'cas'];
const kvNames = ['get', 'put', 'append', 'delete', 'cas'];

function readEvents(text: string): Event[] {
  const events = parseEvents(text);
  const transaction = events.find(({ f }) => f === 'txn');
  if (transaction === undefined) return separateKeys(events);
  throw lineError(transaction.line, texts.isTransaction);
}

function toRegisterLog(events: readonly Event[]): Log<Value, RegisterInput, RegisterOutput> {
  const hasKeys = events.some(({ key }) => key !== undefined);
  return toLog(events, registerLogFormat, () => (hasKeys ? keyedRegisterModel : registerModel));
}

/** If all reads of missing keys return `""` and none returns nil, the initial value of a key is `""`. */
function toKvLog(events: readonly Event[]): Log<string | null, KvInput, KvOutput> {
  return toLog(events, kvLogFormat, (history) => {
    const values = history.flatMap(({ input, completion }) =>
      input.kind === 'get' && completion.kind === 'ok' ? [completion.output] : [],
    );
    return keyValueStore(values.includes('') && !values.includes(null) ? '' : null);
  });
}

function toLog<State, Input, Output>(
  events: readonly Event[],
  format: LogFormat<Input, Output>,
  modelOf: (history: readonly Operation<Input, Output>[]) => Model<State, Input, Output>,
): Log<State, Input, Output> {
  const pairs = matchReports(events);
  const history = pairs.map((pair) => toOperation(pair, format));
  const pairOf = new Map<unknown, EventPair>(history.map((operation, at) => [operation, pairs[at] as EventPair]));
  const sharesLines = events.some(({ line }, at) => line === events[at - 1]?.line);
  const describeTime = (operation: Operation<Input, Output>): string | undefined => {
    const pair = pairOf.get(operation);
    return pair && (sharesLines ? describePositions(pair, events) : describeLines(pair));
  };
  return { history, model: { ...modelOf(history), describeTime } };
}

function describeLines({ invocation, report }: EventPair): string {
  if (report?.type === 'ok') return texts.onLines(invocation.line, report.line);
  return texts.calledOnLine(invocation.line, report?.type === 'fail' ? 'fail' : 'info');
}

function describePositions({ invocation, report }: EventPair, events: readonly Event[]): string {
  const first = events.indexOf(invocation) + 1;
  if (report?.type === 'ok') return texts.inEvents(first, events.indexOf(report) + 1);
  return texts.calledInEvent(first, report?.type === 'fail' ? 'fail' : 'info');
}
