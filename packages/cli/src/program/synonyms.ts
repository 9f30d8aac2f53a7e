/** The words that users know from Compose, etcdctl, consul and rustlings. They only lead to a suggestion, and never run a command. */

type Phrases<Key extends string> = Readonly<Record<Key, readonly string[]>>;

const inCluster = (...phrases: string[]): string[] => phrases.map((phrase) => `cluster ${phrase}`);

/** Users type these phrases with and without `cluster`. */
const anywhere = (...phrases: string[]): string[] => [...phrases, ...inCluster(...phrases)];

export const solutionCommand = 'diff STAGE --against reference';

/** The phrases, by the command that does the same here. A phrase with two meanings stands under both commands. */
export const synonyms: Phrases<string> = {
  status: ['list', 'ls', 'progress', 'stages', 'exercises', 'score'],
  watch: ['next', 'start', 'continue', 'begin', 'dev', 'init'],
  grade: ['run', 'verify', 'submit', 'check-all'],
  [solutionCommand]: ['solution', 'solutions', 'answer', 'compare', 'reference'],
  why: ['explain'],
  'catch-up STAGE': ['skip'],
  'reset STAGE': ['restore', 'revert'],
  'workbench --open': ['open', 'browser', 'web', 'serve', 'edit', 'book', ...anywhere('ui', 'dashboard')],
  update: ['upgrade'],
  '--version': anywhere('version'),
  'class board': ['board'],
  'cluster up 5': ['up', ...anywhere('agent'), ...inCluster('create', 'init', 'run', 'build')],
  'cluster stop': ['stop', ...anywhere('shutdown')],
  'cluster stop NODE': anywhere('node stop'),
  'cluster start NODE': ['start', ...anywhere('node start')],
  'cluster status': [
    ...anywhere('ps', 'top', 'stats', 'port', 'info', 'health', 'leader', 'endpoint', 'operator'),
    ...anywhere('member', 'members', 'node', 'nodes', 'peers', 'list-peers', 'catalog'),
    ...inCluster('list', 'ls'),
  ],
  'cluster logs': ['logs', ...anywhere('log', 'monitor', 'events')],
  'cluster kill leader': ['kill'],
  'cluster kill NODE': anywhere('node kill'),
  'cluster pause NODE': ['pause'],
  'cluster resume NODE': ['resume', ...anywhere('unpause')],
  'cluster partition n1,n2': ['partition', ...inCluster('split', 'disconnect', 'isolate')],
  'cluster heal': ['heal', ...inCluster('connect', 'reconnect')],
  'cluster scenario NAME': ['scenario'],
  'cluster unseal': ['unseal', ...anywhere('operator unseal')],
  'cluster add': anywhere('scale', 'member add', 'node add'),
  'cluster remove NODE': [
    ...anywhere('scale', 'member remove', 'node remove', 'node rm', 'force-leave', 'operator raft remove-peer'),
    ...inCluster('leave', 'rm', 'delete'),
  ],
  'cluster backup FILE': ['backup', ...anywhere('snapshot', 'kv export'), ...inCluster('save', 'export')],
  'cluster up --restore FILE': ['restore', ...anywhere('snapshot restore', 'kv import')],
};

type AdviceKey = `advice-${'restart' | 'down' | 'keys' | 'api' | 'compose'}`;

/** The phrases that need more than the name of a command, by their message. */
export const explained: Phrases<AdviceKey> = {
  'advice-restart': anywhere('restart', 'reload', 'reboot', 'node restart'),
  'advice-down': ['down', ...anywhere('destroy'), ...inCluster('reset', 'clean', 'delete')],
  'advice-keys': anywhere('put', 'set', 'write', 'get', 'read', 'del', 'delete', 'kv'),
  'advice-api': [...anywhere('lock', 'lease', 'txn', 'session'), ...inCluster('watch')],
  'advice-compose': anywhere('compose', 'docker'),
};

/** Returns the commands and the messages for the longest known phrase with which the words begin. */
export function findSynonyms(words: readonly string[]): { commands: string[]; advice: AdviceKey[] } {
  const phrase = words.join(' ');
  const commands = keysWith(synonyms, phrase);
  const advice = keysWith(explained, phrase);
  const isKnown = commands.length + advice.length > 0;
  return isKnown || words.length === 0 ? { commands, advice } : findSynonyms(words.slice(0, -1));
}

const keysWith = <Key extends string>(table: Phrases<Key>, phrase: string): Key[] =>
  (Object.keys(table) as Key[]).filter((key) => table[key].includes(phrase));
