/** Changes advice that would write an operand with an effect twice, such as `queue.shift()`. */
import type { AnyNode } from 'acorn';
import { contains, lastName, type ParsedFile } from './parsed-file.ts';
import type { Advice } from './rule.ts';

/** Does not look into called functions. */
const hasEffect = (node: AnyNode): boolean =>
  /^(Update|Assignment|Await)Expression$/.test(node.type) ||
  (node.type === 'CallExpression' &&
    /^(shift|unshift|pop|push|splice|reverse|delete|next|random)$/.test(lastName(node.callee)));

/** Returns a sketch that stores such an operand in a constant first, or undefined if the advice assigns to it. */
export function evaluateOnce(advice: Advice, file: ParsedFile): Advice | undefined {
  const found = file.source.slice(advice.start, advice.end);
  const isRepeated = (node: AnyNode): boolean =>
    advice.instead.split(file.text(node)).length > found.split(file.text(node)).length;
  let operand = file.nodes.find((node) => contains(advice, node) && hasEffect(node) && isRepeated(node));
  if (!operand) return advice;
  for (let outer = file.parent(operand); outer && isRepeated(outer); outer = file.parent(outer)) operand = outer;
  const instead = advice.instead.replaceAll(file.text(operand), 'value');
  if (instead.startsWith('value = ')) return undefined;
  return { ...advice, instead: `const value = ${file.text(operand)}; … ${instead}`, isSketch: true };
}
