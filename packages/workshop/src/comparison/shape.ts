/** Describes code as a tree of parts, without its layout, comments, types and names of variables. */
import type { AnyNode } from 'acorn';
import { full } from 'acorn-walk';
import { findVariables, type Variable } from './variables.ts';

/** A statement, a parameter, a `case`, or a member of an object or a class. The comparison marks whole parts. */
export interface Part {
  /** A text that is equal for the same code in the same place of the parent. It leaves out the children. */
  shape: string;
  variables: Variable[];
  lines: number[];
  /** Whether the part is a parameter that is only a name. */
  isParameter: boolean;
  children: Part[];
}

export interface Shape {
  root: Part;
  /** The kinds of statements, the values, and all names except local ones. Similar code has similar words. */
  words: string[];
  /** The names from outside that the code uses. `module.name` counts as both names. */
  uses: ReadonlySet<string>;
}

/** `outerNames`: the names that the file defines or imports. */
export function readShape(root: AnyNode, outerNames: ReadonlySet<unknown>): Shape {
  // A method, a declared function and an arrow function can be the same code. The stub decides whether it is `async`.
  const code = 'params' in root ? ({ ...root, type: 'FunctionExpression', id: null, async: false } as AnyNode) : root;
  const variables = findVariables(code);
  const outside = [...variables.values()].flatMap(({ name, isLocal }) => (isLocal ? [] : name));
  const [words, uses] = [[...outside], new Set(outside)];
  full(code, (node) => {
    const field = 'key' in node ? node.key : 'property' in node ? node.property : undefined;
    if (node.type === 'Literal') words.push(String(node.value));
    if (node.type.endsWith('Statement')) words.push(node.type);
    if (field?.type !== 'Identifier' || variables.has(field)) return;
    words.push(field.name);
    if ('object' in node && 'name' in node.object && outerNames.has(node.object.name)) uses.add(field.name);
  });
  return { root: readPart(code, '', variables), words, uses };
}

function readPart(node: AnyNode, place: string, variables: ReadonlyMap<AnyNode, Variable>): Part {
  const own: Pick<Part, 'variables' | 'lines'> = { variables: [], lines: [] };
  const lists: { key: string; nodes: AnyNode[] }[] = [];
  const code = JSON.stringify(node, function (key, value) {
    if (value === null || isLayout(this, key)) return undefined;
    const nodes = key === '' ? undefined : childrenIn(this, key, value);
    if (nodes) return void lists.push({ key, nodes });
    if (value?.loc) own.lines.push(value.loc.start.line);
    const variable = variables.get(value);
    if (!variable) return typeof value === 'bigint' ? `${value}n` : value;
    own.variables.push(variable);
    return 'variable';
  });
  // One statement can have two callbacks, and thus two lists of one name.
  const children = [...Map.groupBy(lists, ({ key }) => key).values()].flatMap((group) =>
    group.flatMap(({ key, nodes }, list) =>
      nodes.map((each, i) => readPart(each, `${key} ${list} ${key === 'params' ? i : ''}`, variables)),
    ),
  );
  const isParameter = place.startsWith('params') && node.type === 'Identifier';
  return { ...own, shape: place + code, isParameter, children };
}

/** The field `expression` of a function says whether its body has braces. */
const isLayout = (parent: AnyNode, key: string): boolean =>
  /^(start|end|loc|raw|shorthand)$/.test(key) || (key === 'expression' && 'params' in parent);

/** Returns the parts in a field of a node, or undefined if the field belongs to the node's own part. */
function childrenIn(parent: AnyNode, key: string, value: AnyNode | AnyNode[] | undefined): AnyNode[] | undefined {
  if (Array.isArray(value))
    return /^(params|properties|cases|consequent|body)$/.test(key) ? value.flatMap(withoutBraces) : undefined;
  if (!value?.type) return undefined;
  if (/(Statement|Declaration)$/.test(value.type)) return withoutBraces(value);
  const { start, end, loc = null } = value;
  const isResult = key === 'body' && 'params' in parent;
  return isResult ? [{ type: 'ReturnStatement', start, end, loc, argument: value } as AnyNode] : undefined;
}

function withoutBraces(node: AnyNode): AnyNode[] {
  if (node.type === 'BlockStatement') return node.body.flatMap(withoutBraces);
  return node.type === 'EmptyStatement' ? [] : [node];
}
