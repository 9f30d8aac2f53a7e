/**
 * Finds out what an expression holds, from literals, methods, annotations and the framework's field names. The native compiler
 * has no stable API for types, and a second compiler would need seconds.
 */
import type { AnyNode, CallExpression, Identifier, MemberExpression } from 'acorn';
import { lastName, type ParsedFile } from './parsed-file.ts';

/** A missing value is undefined in an `optional`, null in a `nullable`, and -1 in a `position`. */
export const valueKinds = ['list', 'record', 'set', 'optional', 'nullable', 'position', 'promise'] as const;

export type ValueKind = (typeof valueKinds)[number];

type NamesByKind = Partial<Record<ValueKind, readonly string[]>>;

/** The fields and functions of each package. They count in a file that imports the package. */
export const frameworkNames = {
  '@weekend/raft': {
    list: [
      'peers',
      'log',
      'votes',
      'entries',
      'writes',
      'reads',
      'confirmedBy',
      'pairs',
      'sessions',
      'graves',
      'entriesAfter()',
      'findByPrefix()',
    ],
    record: ['nextIndex', 'matchIndex'],
    optional: ['cas', 'conflict', 'termAt()'],
    nullable: ['votedFor', 'leader', 'lastContact', 'session', 'propose()', 'leaderOf()'],
  },
  '@weekend/consistency': { list: ['peers', 'early', 'pending'], record: ['entries', 'values'], nullable: ['backup'] },
  '@weekend/concurrency': { promise: ['read()', 'write()', 'wait()', 'run()', 'acquire()', 'incrementUnsafely()'] },
} as const satisfies Record<string, NamesByKind>;

const standardCalls: readonly [RegExp, ValueKind][] = [
  [
    /\.(filter|map|flatMap|split|splice|sort|toSorted|toReversed|toSpliced)$|^Object\.(keys|values|entries)$|^Array\.from$|^sorted$/,
    'list',
  ],
  [/^Object\.fromEntries$/, 'record'],
  [/\.find(Last)?$/, 'optional'],
  [/\.(indexOf|lastIndexOf|findIndex|findLastIndex)$/, 'position'],
  [/^Promise\.all$/, 'promise'],
];

const annotations: readonly [RegExp, ValueKind][] = [
  [/^: ?((readonly )?[\w.<>]+(\[\])+|(Readonly)?Array<[^|]*>|Log)$/, 'list'],
  [/^: ?(Record<[^|]*>|VectorClock)$/, 'record'],
  [/^: ?(number|string|Address|Index|Term) ?\| ?null$/, 'nullable'],
  [/^: ?\w+ ?\| ?undefined$/, 'optional'],
];

/** Limits a chain of aliases, which can be a cycle. */
const maxDepth = 6;

const knownKinds = new WeakMap<AnyNode, ValueKind | undefined>();

/** Returns undefined if the kind is not certain. */
export function kindOf(node: AnyNode, file: ParsedFile): ValueKind | undefined {
  if (!knownKinds.has(node)) {
    // This entry ends a cycle of aliases.
    knownKinds.set(node, undefined);
    const error = file.errors.find(({ start }) => start === node.end + 1);
    knownKinds.set(node, /on type '[^|']*\[\]'/.test(error?.message ?? '') ? 'list' : inferKind(node, file));
  }
  return knownKinds.get(node);
}

function inferKind(node: AnyNode, file: ParsedFile): ValueKind | undefined {
  switch (node.type) {
    case 'ArrayExpression':
      return 'list';
    case 'NewExpression':
      return /^(Set|Map)$/.test(lastName(node.callee)) ? 'set' : undefined;
    case 'CallExpression':
      return kindOfCall(node, file);
    case 'MemberExpression':
      return node.computed ? kindOfItem(node.object, file) : kindOfField(node, file);
    case 'ChainExpression':
      return /\]\?\.term$/.test(file.text(node)) ? 'optional' : undefined;
    case 'Identifier':
      return kindOfVariable(node, file);
    default:
      return undefined;
  }
}

function kindOfCall({ callee }: CallExpression, file: ParsedFile): ValueKind | undefined {
  const name = lastName(callee);
  if (callee.type === 'MemberExpression') {
    if (/^(slice|concat)$/.test(name)) return kindOf(callee.object, file);
    if (/^(at|pop|shift)$/.test(name)) return kindOfItem(callee.object, file);
  }
  const own = file.parent(file.declaration(callee));
  if (own?.type === 'VariableDeclarator') return undefined;
  if (own?.type === 'FunctionDeclaration' && own.id?.name === name)
    return lookUp(annotations, file.source.slice(own.start, own.body.start).split(')').at(-1)?.trim() ?? '');
  return lookUp(standardCalls, file.text(callee)) ?? kindInFramework(`${name}()`, file);
}

/** The framework's lists and records contain no null. A student's own can. */
function kindOfItem(container: AnyNode, file: ParsedFile): ValueKind | undefined {
  const kind = kindOf(container, file);
  return kind && kind === kindInFramework(lastName(resolveAlias(container, file)), file) ? 'optional' : undefined;
}

function kindOfField(node: MemberExpression, file: ParsedFile): ValueKind | undefined {
  const owner = resolveAlias(node.object, file);
  const isOwnObject = owner.type === 'ObjectExpression' || owner.type === 'ThisExpression';
  return isOwnObject || /^(console|Math|Object)$/.test(lastName(owner))
    ? undefined
    : kindInFramework(lastName(node), file);
}

function kindInFramework(name: string, { source }: ParsedFile): ValueKind | undefined {
  const imported = Object.entries<NamesByKind>(frameworkNames).find(([each]) => source.includes(each))?.[1];
  const kind = valueKinds.find((each) => imported?.[each]?.includes(name));
  // The student's own field can have the same name.
  const ownField = String.raw`\b${name}(\?:| \?\?=|(:| =) (new ${kind === 'list' ? '|\\{|null' : ''}))`;
  return kind && !new RegExp(ownField).test(source) ? kind : undefined;
}

function kindOfVariable(node: Identifier, file: ParsedFile): ValueKind | undefined {
  const declared = file.declaration(node);
  if (declared !== node) return declared && kindOf(declared, file);
  if (/^\??:/.test(file.annotation(node))) return lookUp(annotations, file.annotation(node));
  const kinds = valuesOf(node, file).map((value) => {
    if (value?.type === 'Property') return kindInFramework(lastName(value.key), file);
    return value && kindOf(value, file);
  });
  return new Set(kinds).size === 1 ? kinds[0] : undefined;
}

/** Returns all values that a variable or a parameter receives. Undefined stands for an unknown value. */
function valuesOf(declared: Identifier, file: ParsedFile): (AnyNode | undefined)[] {
  return file.occurrences(declared).flatMap((name): (AnyNode | undefined)[] => {
    const parent = file.parent(name);
    if (parent?.type === 'AssignmentExpression' && parent.left === name && file.declaration(name) === declared)
      return [parent.right];
    if (name !== declared) return [];
    if (parent?.type === 'VariableDeclarator') return [parent.init ?? undefined];
    if (parent?.type === 'ObjectPattern')
      return [parent.properties.find((each) => 'value' in each && each.value === name)];
    return parent && 'params' in parent ? argumentsOf(parent, parent.params.indexOf(name), file) : [undefined];
  });
}

function argumentsOf(helper: AnyNode, index: number, file: ParsedFile): (AnyNode | undefined)[] {
  const named = helper.type === 'FunctionDeclaration' ? helper : file.parent(helper);
  if (!named || !('id' in named) || !named.id) return [undefined];
  return file
    .occurrences(named.id)
    .filter((name) => name !== named.id && file.declaration(name) === named.id)
    .map((name) => {
      const call = file.parent(name);
      return call?.type === 'CallExpression' && call.callee === name ? call.arguments[index] : undefined;
    });
}

/** Returns the expression behind a variable that has only one value, or behind a call of a helper that ends with it. */
export function resolveAlias(node: AnyNode, file: ParsedFile, depth = maxDepth): AnyNode {
  const declared = depth > 0 ? file.declaration(node.type === 'CallExpression' ? node.callee : node) : undefined;
  if (!declared) return node;
  const [value, ...others] =
    node.type === 'CallExpression' ? [resultOf(file.parent(declared))] : valuesOf(declared, file);
  return value && value.type !== 'Property' && others.length === 0 ? resolveAlias(value, file, depth - 1) : node;
}

function resultOf(helper: AnyNode | null | undefined): AnyNode | undefined {
  if (helper?.type === 'VariableDeclarator') return resultOf(helper.init);
  if (!helper || !('params' in helper)) return undefined;
  if (helper.body.type !== 'BlockStatement') return helper.body;
  const last = helper.body.body.at(-1);
  return (last?.type === 'ReturnStatement' && last.argument) || undefined;
}

const lookUp = (table: readonly [RegExp, ValueKind][], text: string): ValueKind | undefined =>
  table.find(([pattern]) => pattern.test(text))?.[1];
