/** Finds the mistakes in the options that a compiler would find, because Vitest checks no types. Unrelated extra keys are allowed. */
import { closestName } from '@weekend/protocol/closest-name';
import { isRecord } from '@weekend/protocol/json';

type Fields = Record<string, unknown>;

const optionNames = [
  'nodes',
  'injections',
  'crashes',
  'past',
  'invariants',
  'goals',
  'eventually',
  'network',
  'budget',
];
const progressSettings = ['down', 'clientsRetry'];

export function validateOptions(given: unknown): void {
  const options = readObject(given, 'options', optionNames);
  const { nodes, network, budget, eventually } = options;
  const protocols = Object.entries(readObject(nodes, 'nodes', []));
  for (const [node, protocol] of protocols)
    if (typeof Object(protocol).start !== 'function')
      refuse(`\`nodes.${node}\` must be a protocol, with a function \`start\``);
  if (typeof network === 'string' && network !== 'fifo' && network !== 'set')
    refuse(`\`network\` is '${network}'. Write 'fifo', or leave it out`);
  if (budget) readObject(budget, 'budget', ['states', 'runs', 'steps']);
  for (const [path, injection] of readList(options, 'injections')) {
    const { message } = readObject(injection, path, ['from', 'to', 'message', 'times']);
    readObject(message, `${path}.message`, []);
  }
  for (const [path, invariant] of readList(options, 'invariants')) readRule(invariant, path, 'check');
  for (const [path, goal] of readList(options, 'goals')) readRule(goal, path, 'isReached');
  if (eventually) validateEventually(options, protocols.length);
}

function validateEventually(options: Fields, nodeCount: number): void {
  const { down = 0 } = readRule(options.eventually, 'eventually', 'check', progressSettings);
  if (!Number.isInteger(down) || Number(down) < 0 || Number(down) >= nodeCount)
    refuse(`\`eventually.down\` must be a whole number from 0 to ${nodeCount - 1}`);
  for (const name of progressSettings) if (name in options) refuse(`\`${name}\` belongs inside \`eventually\``);
}

function readRule(value: unknown, path: string, functionName: string, settings: readonly string[] = []): Fields {
  const rule = readObject(value, path, ['name', functionName, ...settings]);
  if (typeof rule[functionName] !== 'function') refuse(`\`${path}\` needs a function \`${functionName}\``);
  return rule;
}

function readList(options: Fields, name: string): [path: string, item: unknown][] {
  const list = options[name] ?? [];
  if (!Array.isArray(list)) refuse(`\`${name}\` must be an array`);
  return list.map((item, i) => [`${name}[${i}]`, item]);
}

function readObject(value: unknown, path: string, names: readonly string[]): Fields {
  if (!isRecord(value)) refuse(`\`${path}\` must be an object${names.length > 0 ? `: { ${names.join(', ')} }` : ''}`);
  // A key such as `notes` is no mistake beside `nodes`. But a test that extends shared options can misspell one of those.
  const candidates = names.filter(
    (name) => !(name in value) || ['invariants', 'injections', 'goals', 'crashes', 'eventually'].includes(name),
  );
  for (const key of Object.keys(value).filter((each) => !names.includes(each))) {
    const meant = findMeantName(key, candidates);
    if (meant) refuse(`\`${key}\` in \`${path}\` is unknown. Did you mean \`${meant}\`?`);
  }
  return value;
}

function findMeantName(key: string, names: readonly string[]): string | undefined {
  const sortLetters = (word: string): string => [...word].sort().join('');
  // In a short name, another first letter makes another word: `last` is not `past`.
  const possible = names.filter((name) => name[0] === key[0]?.toLowerCase());
  return closestName(key, possible) ?? names.find((name) => sortLetters(name) === sortLetters(key));
}

function refuse(problem: string): never {
  throw new TypeError(`Cannot check the protocol: ${problem}${problem.endsWith('?') ? '' : '.'}`);
}
