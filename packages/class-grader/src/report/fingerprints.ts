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
export function fingerprints(text: string, knownNames: ReadonlySet<string>): string[] {
  const labels: string[] = [];
  const pending: AnyNode[] = parseSource(text)?.body.toReversed() ?? [];
  for (let node = pending.pop(); node; node = pending.pop()) {
    if (/^Import|^ExportSpecifier/.test(node.type) || isUnwrittenMethod(node)) continue;
    if (!/^(Block|Expression|Empty)Statement$|^Export/.test(node.type)) labels.push(labelOf(node, knownNames));
    for (const child of childrenOf(node).sort((a, b) => b.start - a.start)) pending.push(child);
  }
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
