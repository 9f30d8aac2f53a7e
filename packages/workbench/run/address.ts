/**
 * Writes a run as the query of a URL, short enough to share:
 * `nodes=3&seed=7&net=slow&who=mmr.rrr.rrr&do=x1!9n2o~c1-2!a3k0&at=b0x1`
 *
 * - `who` has a word for each node, or one word for all of them. A word names the code of each stage: `m` is the student's, `r`
 *   the reference, `-` none, and `x3` the mutant with the number 3.
 * - `do` has the user's actions. Each one is a letter, its subject and its time.
 * - `at` is the time that the page shows. Times are in base 36.
 * - `events` is the length of the run, if the page shows an earlier event than its last one.
 */
import type { ClientOperation, Raft } from '@weekend/raft';
import type { Action, Moment, UserAction } from './action.ts';
import {
  address,
  evenLineup,
  evenSetup,
  type Lineup,
  maxNodes,
  type NetworkName,
  networks,
  type Setup,
  type StageName,
  stageNames,
  type Who,
} from './setup.ts';

export interface RunAddress {
  setup: Setup;
  actions: Action[];
  moment: Moment;
  events?: number | undefined;
}

export function encode({ setup, actions, moment, events }: RunAddress): string {
  const words = setup.lineups.map(wordOf);
  const isEven = new Set(words).size === 1;
  const fields = {
    nodes: String(words.length),
    seed: String(setup.seed),
    net: setup.network,
    who: isEven ? (words[0] ?? '') : words.join('.'),
    do: actions.map(encodeAction).join('~'),
    at: encodeMoment(moment),
    events: String(events ?? ''),
  };
  // `URLSearchParams` would escape characters that a URL can contain.
  return Object.entries(fields)
    .filter(([, value]) => value !== '')
    .map(([name, value]) => `${name}=${encodeURIComponent(value)}`)
    .join('&');
}

/** The seed of a new run: n1 wins the first election, as the only candidate. A shared address without a seed means seed 1. */
const firstSeed = 503;

/** Uses the default for missing and invalid parts, so that every URL works. */
export function decode(query: URLSearchParams, otherwise: Lineup = evenLineup('kv-store', 'reference')): RunAddress {
  const nodes = Math.min(maxNodes, Math.max(1, Math.trunc(Number(query.get('nodes') ?? 3)) || 3));
  const seed = Number(query.get('seed') ?? (query.size === 0 ? firstSeed : 1));
  const words = query.get('who')?.split('.') ?? [];
  const setup: Setup = {
    ...evenSetup(nodes, Number.isSafeInteger(seed) ? seed : 1, otherwise),
    network: networkOf(query.get('net')),
    lineups: Array.from({ length: nodes }, (_, place) => lineupOf(words[place] ?? words[0]) ?? otherwise),
  };
  const actions = (query.get('do') ?? '').split('~').flatMap((text) => decodeAction(text, nodes) ?? []);
  const events = Number(query.get('events'));
  const hasEvents = Number.isSafeInteger(events) && events > 0;
  return { setup, actions, moment: decodeMoment(query.get('at') ?? ''), ...(hasEvents && { events }) };
}

const networkOf = (name: string | null): NetworkName =>
  name !== null && Object.hasOwn(networks, name) ? (name as NetworkName) : 'slow';

// —— lineups: whose code each stage of a node runs ——

const letters: Partial<Record<Who, string>> = { mine: 'm', reference: 'r', absent: '-' };

const wordOf = (lineup: Lineup): string => stageNames.map((stage) => letterOf(lineup[stage])).join('');

const letterOf = (who: Who): string => letters[who] ?? who.replace('mutant-', 'x');

function lineupOf(word: string | undefined): Lineup | undefined {
  const parts = word?.match(/[mr-]|x\d+/g) ?? [];
  if (parts.length !== stageNames.length) return undefined;
  return Object.fromEntries(stageNames.map((stage, i) => [stage, whoOf(parts[i] ?? 'r')])) as Record<StageName, Who>;
}

function whoOf(letter: string): Who {
  if (letter.startsWith('x')) return `mutant-${Number(letter.slice(1))}`;
  return letter === 'm' ? 'mine' : letter === '-' ? 'absent' : 'reference';
}

// —— times: in microseconds, so that they are whole numbers ——

const micros = (at: number): string => Math.round(at * 1000).toString(36);
const millis = (text: string): number => Number.parseInt(text, 36) / 1000;

const encodeMoment = ({ at, nth }: Moment): string => (nth === 0 ? micros(at) : `${micros(at)}_${nth}`);

function decodeMoment(text: string): Moment {
  const [time = '', nth = '0'] = text.split('_');
  const at = millis(time);
  return { at: Number.isFinite(at) ? at : 0, nth: Number(nth) || 0 };
}

// —— actions: letter, subject, `!`, time ——

const timers: Raft['Timer'][] = ['election', 'heartbeat', 'confirm'];
const place = (node: string): string => node.slice(1);

const actionLetters: Record<UserAction['kind'], string> = {
  crash: 'x',
  restart: 'r',
  pause: 'p',
  resume: 'u',
  cut: 'c',
  join: 'j',
  heal: 'h',
  drop: 'd',
  duplicate: 't',
  deliver: 'g',
  hold: 'w',
  fire: 'f',
  ask: 'q',
};

function encodeAction(action: Action): string {
  return `${actionLetters[action.kind]}${encodeSubject(action)}!${encodeMoment(action)}`;
}

function encodeSubject(action: UserAction): string {
  if (action.kind === 'hold') return `${action.id}-${action.by}`;
  if (action.kind === 'fire') return `${place(action.node)}-${timers.indexOf(action.timer)}`;
  if (action.kind === 'ask') return `${place(action.node)}-${encodeAsk(action.ask)}`;
  if ('from' in action) return `${place(action.from)}-${place(action.to)}`;
  if ('id' in action) return `${action.id}`;
  return 'node' in action ? place(action.node) : '';
}

function decodeAction(text: string, nodes: number): Action | undefined {
  const [what = '', when = ''] = text.split('!');
  const action = decodeUserAction(what[0] ?? '', what.slice(1), nodes);
  return action && when !== '' ? { ...decodeMoment(when), ...action } : undefined;
}

/** Returns `key*value` for a plain put, otherwise JSON. */
function encodeAsk(ask: ClientOperation): string {
  const isPlain = ask.kind === 'put' && ask.flags === 0 && ask.cas === undefined;
  return isPlain ? `${quoted(ask.key)}*${quoted(ask.value)}` : quoted(JSON.stringify(ask));
}

const quoted = (text: string): string =>
  encodeURIComponent(text).replaceAll(/[~!*]/g, (sign) => `%${sign.charCodeAt(0).toString(16)}`);

function decodeUserAction(letter: string, subject: string, nodes: number): UserAction | undefined {
  const kind = (Object.keys(actionLetters) as UserAction['kind'][]).find((each) => actionLetters[each] === letter);
  const [first = '', ...more] = subject.split('-');
  const rest = more.join('-');
  const node = nodeOf(first, nodes);
  if (kind === 'heal') return { kind };
  if (kind === 'drop' || kind === 'duplicate' || kind === 'deliver') return { kind, id: Number(first) };
  if (kind === 'hold') return { kind, id: Number(first), by: Number(rest) || 0 };
  if (kind === undefined || node === undefined) return undefined;
  const to = nodeOf(rest, nodes);
  if (kind === 'cut' || kind === 'join') return to === undefined ? undefined : { kind, from: node, to };
  if (kind === 'fire') return { kind, node, timer: timers[Number(rest)] ?? 'election' };
  return kind === 'ask' ? askOf(node, rest) : { kind, node };
}

function nodeOf(text: string, nodes: number): string | undefined {
  const number = Number(text);
  return Number.isInteger(number) && number >= 1 && number <= nodes ? address(number - 1) : undefined;
}

function askOf(node: string, text: string): UserAction | undefined {
  try {
    const [key = '', value] = text.split('*').map(decodeURIComponent);
    if (value === undefined) return { kind: 'ask', node, ask: JSON.parse(key) };
    return { kind: 'ask', node, ask: { kind: 'put', key, value, flags: 0 } };
  } catch {
    return undefined;
  }
}
