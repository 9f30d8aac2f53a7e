/** Reads what the diagram shows from a node's state. A student's code wrote the state, so any field can be malformed. */
import { encodeFacts, type Facts } from '../words/facts.ts';
import { pair } from '../words/messages.ts';
import { firstItems } from '../words/templates.ts';
import { label } from './labels.ts';

export interface NodeView {
  facts: Facts;
  isLeader: boolean;
  /** 0 for a node that does not run Raft. */
  term: number;
  log: readonly unknown[];
  commitIndex: number;
  /** The last index that a snapshot has replaced. */
  snapshotIndex: number;
}

export function viewNode(state: unknown): NodeView {
  const [log, pairs] = [read(state, 'log'), read(state, 'kv', 'machine', 'pairs')];
  return {
    facts: { ...encodeFacts(Object(state)), ...(Array.isArray(pairs) && { store: describeStore(pairs) }) },
    isLeader: read(state, 'role', 'kind') === 'leader',
    term: readNumber(state, 'currentTerm'),
    log: Array.isArray(log) ? log : [],
    commitIndex: readNumber(state, 'commitIndex'),
    snapshotIndex: readNumber(state, 'snapshot', 'lastIndex'),
  };
}

export const emptyStore: string = label('stores-nothing');

function describeStore(pairs: readonly unknown[]): string {
  const texts = pairs.map((each) => pair({ key: String(read(each, 'key')), value: read(each, 'value') }));
  return texts.length > 0 ? label('stores', { pair: firstItems(texts).join(', ') }) : emptyStore;
}

export interface EntryView {
  term: number;
  /** The write, such as `x=A`, or the new voters. Empty for a no-op, and for a write that does not fit a box. */
  command: string;
}

export function viewEntry(entry: unknown): EntryView {
  const [write, voters] = [read(entry, 'command', 'write'), read(entry, 'command', 'members', 'voters')];
  const term = readNumber(entry, 'term');
  if (Array.isArray(voters)) return { term, command: `{${voters.slice(0, 9).join(' ')}}` };
  const [kind, key, value] = ['kind', 'key', 'value'].map((field) => read(write, field));
  const command = kind === 'put' ? `${key}=${value}` : kind === 'delete' ? `delete ${key}` : '';
  return { term, command: command.length <= 10 ? command : '' };
}

const read = (value: unknown, ...path: string[]): unknown =>
  path.reduce((inner, key) => (inner as Record<string, unknown> | undefined)?.[key], value);

function readNumber(value: unknown, ...path: string[]): number {
  const found = read(value, ...path);
  return typeof found === 'number' ? found : 0;
}
