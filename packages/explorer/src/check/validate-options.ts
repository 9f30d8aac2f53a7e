/** Finds the mistakes in the options that a compiler would find, because Vitest checks no types. Unrelated extra keys are allowed. */
import { closestName } from '@weekend/protocol/closest-name';
import { isRecord } from '@weekend/protocol/json';

type Fields = Record<string, unknown>;

/** The names of an object's options. Each function says whether a value could be meant for its option, or for one item of it. */
type Known = Readonly<Record<string, (value: unknown) => boolean>>;

const isNumber = (value: unknown): boolean => typeof value === 'number';
const isString = (value: unknown): boolean => typeof value === 'string';
const isFunction = (value: unknown): boolean => typeof value === 'function';

const hasField =
  (field: string) =>
  (value: unknown): boolean =>
    isRecord(value) && field in value;

const knownOptions: Known = {
  nodes: isRecord,
  injections: hasField('message'),
  crashes: isNumber,
  past: isRecord,
  invariants: hasField('check'),
  goals: hasField('isReached'),
  eventually: hasField('check'),
  network: (value) => value === 'fifo',
  budget: isRecord,
};
const progressSettings: Known = { down: isNumber, clientsRetry: (value) => typeof value === 'boolean' };

export function validateOptions(given: unknown): void {
  const options = readObject(given, 'options', knownOptions);
  const { nodes, network, budget, eventually } = options;
  for (const name of ['check', 'isReached'])
    if (isFunction(options[name]))
      refuse(`\`${name}\` belongs inside a rule of \`invariants\`, \`goals\` or \`eventually\``);
  const protocols = Object.entries(readObject(nodes, 'nodes'));
  for (const [node, protocol] of protocols)
    if (typeof Object(protocol).start !== 'function')
      refuse(`\`nodes.${node}\` must be a protocol, with a function \`start\``);
  if (typeof network === 'string' && network !== 'fifo' && network !== 'set')
    refuse(`\`network\` is '${network}'. Write 'fifo', or leave it out`);
  if (budget) readObject(budget, 'budget', { states: isNumber, runs: isNumber, steps: isNumber });
  for (const [path, injection] of readList(options, 'injections')) {
    const { message } = readObject(injection, path, {
      from: isString,
      to: isString,
      message: isRecord,
      times: isNumber,
    });
    readObject(message, `${path}.message`);
  }
  for (const [path, invariant] of readList(options, 'invariants')) readRule(invariant, path, 'check');
  for (const [path, goal] of readList(options, 'goals')) readRule(goal, path, 'isReached');
  if (eventually) validateEventually(options, protocols.length);
}

function validateEventually(options: Fields, nodeCount: number): void {
  const { down = 0 } = readRule(options.eventually, 'eventually', 'check', progressSettings);
  if (!Number.isInteger(down) || Number(down) < 0 || Number(down) >= nodeCount)
    refuse(`\`eventually.down\` must be a whole number from 0 to ${nodeCount - 1}`);
  for (const name of Object.keys(progressSettings))
    if (name in options) refuse(`\`${name}\` belongs inside \`eventually\``);
}

function readRule(value: unknown, path: string, functionName: string, settings: Known = {}): Fields {
  const rule = readObject(value, path, { name: isString, [functionName]: isFunction, ...settings });
  if (typeof rule[functionName] !== 'function') refuse(`\`${path}\` needs a function \`${functionName}\``);
  return rule;
}

function readList(options: Fields, name: string): [path: string, item: unknown][] {
  const list = options[name] ?? [];
  if (!Array.isArray(list)) refuse(`\`${name}\` must be an array`);
  return list.map((item, i) => [`${name}[${i}]`, item]);
}

function readObject(value: unknown, path: string, known: Known = {}): Fields {
  const names = Object.keys(known);
  if (!isRecord(value)) refuse(`\`${path}\` must be an object${names.length > 0 ? `: { ${names.join(', ')} }` : ''}`);
  for (const key of Object.keys(value).filter((each) => !names.includes(each))) {
    const meant = findMeantOption(key, value, known);
    if (meant) refuse(`\`${key}\` in \`${path}\` is unknown. Did you mean \`${meant}\`?`);
    if (names.length > 0 && holdsRule(value[key]))
      refuse(`\`${key}\` in \`${path}\` is unknown, but holds a rule. Use \`invariants\`, \`goals\` or \`eventually\``);
  }
  return value;
}

/** Returns whether the value is a rule, or a collection with a rule at most `depth` levels down. */
function holdsRule(value: unknown, depth = 3): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (['check', 'isReached'].some((name) => isFunction(Reflect.get(value, name)))) return true;
  const parts = value instanceof Set || value instanceof Map ? [...value.values()] : Object.values(value);
  return depth > 0 && parts.some((part) => holdsRule(part, depth - 1));
}

/** Returns the option that an unknown key stands for. If `invariant: rule` were ignored, the test would pass without that rule. */
function findMeantOption(key: string, fields: Fields, known: Known): string | undefined {
  const value = fields[key];
  const names = Object.keys(known);
  const plural = names.find((name) => name.endsWith('s') && toSingular(name) === key.toLowerCase());
  if (plural) return isString(value) || value === undefined ? undefined : plural;
  // A key such as `notes` is no mistake beside `nodes`. But a test that extends shared options can misspell one of those.
  const candidates = names.filter(
    (name) => !(name in fields) || ['invariants', 'injections', 'goals', 'crashes', 'eventually'].includes(name),
  );
  const mayBeRule = Array.isArray(value) || (isRecord(value) ? Object.values(value) : [value]).some(isFunction);
  if (mayBeRule) return candidates.find((name) => isMisspelling(key, name) || isMisspelling(key, toSingular(name)));
  return candidates.find((name) => isMisspelling(key, name) && known[name]?.(value));
}

const toSingular = (name: string): string => name.replace(/((?<=sh)e)?s$/, '');

function isMisspelling(key: string, name: string): boolean {
  const sortLetters = (word: string): string => [...word].sort().join('');
  // Another first letter makes another word: `last` is not `past`, and `variants` is not `invariants`.
  const isOtherWord = name[0] !== key[0]?.toLowerCase();
  return (!isOtherWord && closestName(key, [name]) !== undefined) || sortLetters(name) === sortLetters(key);
}

function refuse(problem: string): never {
  throw new TypeError(`Cannot check the protocol: ${problem}${problem.endsWith('?') ? '' : '.'}`);
}
