/** Answers questions about the syntax of the student's code. */
import type { AnyNode } from 'acorn';

export const isFunction = (node: AnyNode): boolean => node.type.includes('Function');

export const isLoop = (node: AnyNode): boolean => /^(For|While|DoWhile)/.test(node.type);

export const isComparison = (node: AnyNode): boolean =>
  node.type === 'BinaryExpression' && /^([<>]=?|[=!]==?|in)$/.test(node.operator);

export const isArithmetic = (node: AnyNode): boolean => node.type === 'BinaryExpression' && !isComparison(node);

/** `list || []` and `count ?? 0` choose a default value, and are no conditions. */
export function isCondition(node: AnyNode): boolean {
  if (node.type === 'UnaryExpression') return node.operator === '!';
  if (node.type !== 'LogicalExpression') return isComparison(node);
  return node.operator === '&&' || (node.operator === '||' && !isLiteral(node.right));
}

export function isLiteral(node: AnyNode): boolean {
  if (node.type === 'UnaryExpression') return isLiteral(node.argument);
  if (node.type === 'ArrayExpression') return node.elements.every((each) => !each || isLiteral(each));
  if (node.type === 'ObjectExpression') return node.properties.length === 0;
  if (node.type === 'NewExpression') return node.arguments.length === 0;
  if (node.type === 'Identifier') return node.name === 'undefined';
  return /Literal$|Function|Class|Private/.test(node.type) && !('expressions' in node && node.expressions.length > 0);
}

/** Returns whether the expression only names a value, like `state.role` or `term`. */
export function isName(node: AnyNode): boolean {
  if (node.type === 'ChainExpression') return isName(node.expression);
  if (node.type !== 'MemberExpression') return node.type === 'Identifier';
  return !node.computed && !/^(length|size)$/.test(nameOf(node.property)) && isName(node.object);
}

export const isComputed = (node: AnyNode): boolean =>
  node.type === 'ArrayExpression'
    ? node.elements.some((each) => each && isComputed(each))
    : !isLiteral(node) && !isName(node);

export const nameOf = (node: AnyNode | null | undefined): string => (node?.type === 'Identifier' ? node.name : '');

/** Returns `sort` for `list.sort()`. */
export const methodOf = (node: AnyNode | undefined): string =>
  node?.type === 'CallExpression' && node.callee.type === 'MemberExpression' ? nameOf(node.callee.property) : '';

/** Returns `list` for `list.sort()`. */
export const receiverOf = (node: AnyNode): AnyNode | undefined =>
  node.type === 'CallExpression' && node.callee.type === 'MemberExpression' ? node.callee.object : undefined;

/** Returns the code of a variable and of the keys that lead from it to the value, if no other code must run for that. */
export function pathOf(node: AnyNode): string[] | undefined {
  if (node.type === 'Identifier') return [node.name];
  if (node.type !== 'MemberExpression' || !nameOf(node.property)) return undefined;
  const start = pathOf(node.object);
  return start && [...start, node.computed ? nameOf(node.property) : JSON.stringify(nameOf(node.property))];
}

/** Returns the variables that a parameter or a declaration binds. */
export function variablesOf(node: AnyNode | null | undefined): string[] {
  if (node?.type === 'VariableDeclaration') return node.declarations.flatMap(({ id }) => variablesOf(id));
  if (node?.type === 'AssignmentPattern') return variablesOf(node.left);
  if (node?.type === 'ArrayPattern') return node.elements.flatMap(variablesOf);
  return node?.type === 'Identifier' ? [node.name] : [];
}

/** Returns whether the statement ends by leaving its function or its pass. */
export function leaves(node: AnyNode | undefined): boolean {
  if (node?.type === 'BlockStatement') return leaves(node.body.at(-1));
  return /^(Return|Continue|Break|Throw)/.test(node?.type ?? '');
}

/** Returns whether an error message such as "a.b is not a function" can quote `child`. The copy must fail with the same message. */
export function isQuotedInErrors(child: AnyNode, parent: AnyNode): boolean {
  if ('callee' in parent) return parent.callee === child;
  if (parent.type === 'MemberExpression') return child.type === 'MemberExpression';
  if (parent.type === 'ForOfStatement') return parent.right === child;
  if (parent.type === 'VariableDeclarator') return parent.id.type !== 'Identifier';
  if (parent.type === 'AssignmentExpression') return parent.left === child || parent.left.type.endsWith('Pattern');
  return parent.type === 'SpreadElement';
}
