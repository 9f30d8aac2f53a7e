/**
 * Turns code into fingerprints. A fingerprint is a sequence of consecutive nodes of the syntax tree. Comments, layout, types,
 * imports, unwritten functions and the names that a student chose do not count. Many students who know Python write `==` and
 * `+= 1`, so these count as `===` and `++`.
 */
import { parseSource } from '@weekend/workshop/parse-source';
import { isUnwrittenMethod } from '@weekend/workshop/untouched-stub';
import type { AnyNode, AssignmentExpression } from 'acorn';

export const sequenceLength = 8;

/** Returns no fingerprints for a file with a syntax error. `knownNames`: the names of properties that keep their meaning. */
export const fingerprints = (text: string, knownNames: ReadonlySet<string>): string[] =>
  toFingerprints(listNodes(text), knownNames);

/** Returns the numbers of the lines on which a node of one of the `prints` fingerprints begins. */
export function findLines(text: string, knownNames: ReadonlySet<string>, prints: ReadonlySet<string>): Set<number> {
  const nodes = listNodes(text);
  const found = toFingerprints(nodes, knownNames).flatMap((print, i) =>
    prints.has(print) ? nodes.slice(i, i + sequenceLength) : [],
  );
  return new Set(found.flatMap(({ loc }) => loc?.start.line ?? []));
}

/** Returns the nodes that count, in the order of the text. */
function listNodes(text: string): AnyNode[] {
  const nodes: AnyNode[] = [];
  const pending: AnyNode[] = parseSource(text)?.body.toReversed() ?? [];
  for (let node = pending.pop(); node; node = pending.pop()) {
    if (/^Import|^ExportSpecifier/.test(node.type) || isUnwrittenMethod(node)) continue;
    if (!/^(Block|Expression|Empty)Statement$|^Export/.test(node.type)) nodes.push(node);
    for (const child of childrenOf(node).sort((a, b) => b.start - a.start)) pending.push(child);
  }
  return nodes;
}

function toFingerprints(nodes: readonly AnyNode[], knownNames: ReadonlySet<string>): string[] {
  const labels = nodes.map((node) => labelOf(node, knownNames));
  return labels.slice(sequenceLength - 1).map((_, i) => labels.slice(i, i + sequenceLength).join(' '));
}

function childrenOf(node: AnyNode): AnyNode[] {
  if (node.type === 'AssignmentExpression' && changesByOne(node)) return [node.left];
  return Object.values(node).flatMap((value) => [value].flat().filter((each) => each?.type));
}

const changesByOne = ({ operator, right }: AssignmentExpression): boolean =>
  (operator === '+=' || operator === '-=') && right.type === 'Literal' && right.value === 1;

function labelOf(node: AnyNode, knownNames: ReadonlySet<string>): string {
  const property = node.type === 'MemberExpression' && !node.computed ? node.property : undefined;
  if (property?.type === 'Identifier' && knownNames.has(property.name)) return `.${property.name}`;
  if (node.type === 'AssignmentExpression' && changesByOne(node)) return node.operator === '+=' ? '++' : '--';
  if ('operator' in node) return node.operator.replace(/^[=!]=$/, '$&=');
  return node.type.includes('Function') ? 'Function' : node.type;
}

/** Returns the fingerprints of the code in a task. A sample can be a module, some statements, or a method. */
export const sampleFingerprints = (markdown: string, knownNames: ReadonlySet<string>): string[] =>
  [...markdown.matchAll(/```\w*([\s\S]*?)```|`([^`\n]+)`/g)].flatMap(([, block, inline = '']) => {
    // A name alone is too short for a fingerprint.
    if (!block && !/[ (]/.test(inline)) return [];
    const code = block ?? inline;
    return [code, `async () => {${code}\n}`, `({${code}\n})`].flatMap((text) => fingerprints(text, knownNames));
  });
