/** Answers questions about the syntax of the student's code. */
import type { AnyNode, AssignmentExpression, UpdateExpression } from 'acorn';

export const isFunction = (node: AnyNode): boolean => node.type.includes('Function');

export const isLoop = (node: AnyNode): boolean => /^(For|While|DoWhile)/.test(node.type);

/** Returns whether the node is an expression whose value says something. The fields of an object stand for the object. */
export const isValue = ({ type }: AnyNode): boolean =>
  /(Expression|Literal|^Identifier)$/.test(type) && !/Object|Function|Class/.test(type);

export const isComparison = (node: AnyNode): boolean =>
  node.type === 'BinaryExpression' && /^([<>]=?|[=!]==?|in)$/.test(node.operator);

/** Returns whether a comparison only tests the kind of a value: against a string, null or undefined. */
export function testsKind(node: AnyNode): boolean {
  const isKind = (side: AnyNode): boolean =>
    nameOf(side) === 'undefined' ||
    (side.type === 'Literal' && (side.raw === 'null' || typeof side.value === 'string'));
  return node.type === 'BinaryExpression' && [node.left, node.right].some(isKind);
}

export const isTest = (node: AnyNode, parent: AnyNode): boolean =>
  'test' in parent && parent.test === node && parent.type !== 'SwitchCase';

export const isReturned = (node: AnyNode, parent: AnyNode): boolean =>
  parent.type === 'ReturnStatement' || (parent.type === 'ArrowFunctionExpression' && parent.body === node);

export const isChange = (node: AnyNode): node is AssignmentExpression | UpdateExpression =>
  node.type === 'AssignmentExpression' || node.type === 'UpdateExpression';

/** Returns whether a statement assigns a field, or makes a call whose result is not used. */
export function isAction(node: AnyNode): boolean {
  if (node.type === 'ExpressionStatement' || node.type === 'ChainExpression') return isAction(node.expression);
  if (node.type === 'AssignmentExpression') return isAction(node.left);
  if (/^(Update|Unary|Await)Expression$/.test(node.type) && 'argument' in node)
    return isAction(node.argument as AnyNode);
  return node.type === 'CallExpression' || node.type === 'MemberExpression';
}

/** Returns whether a call runs its callback once per item of a list. */
export const visitsItems = (node: AnyNode): boolean =>
  /^(forEach|map|flatMap|filter|find\w*|some|every|reduce\w*|from)$/.test(methodOf(node));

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

export const nameOf = (node: AnyNode | null | undefined): string => (node?.type === 'Identifier' ? node.name : '');

/** Returns `sort` for `list.sort()`. */
export const methodOf = (node: AnyNode | undefined): string =>
  node?.type === 'CallExpression' && node.callee.type === 'MemberExpression' ? nameOf(node.callee.property) : '';

/** Returns `list` for `list.sort()`. */
export const receiverOf = (node: AnyNode): AnyNode | undefined =>
  node.type === 'CallExpression' && node.callee.type === 'MemberExpression' ? node.callee.object : undefined;

/** Returns the variables that a parameter or a declaration binds. */
export function variablesOf(node: AnyNode | null | undefined): string[] {
  if (node?.type === 'VariableDeclaration') return node.declarations.flatMap(({ id }) => variablesOf(id));
  if (node?.type === 'AssignmentPattern') return variablesOf(node.left);
  if (node?.type === 'ArrayPattern') return node.elements.flatMap(variablesOf);
  if (node?.type === 'ObjectPattern') return node.properties.flatMap(variablesOf);
  if (node?.type === 'Property') return variablesOf(node.value);
  if (node?.type === 'RestElement') return variablesOf(node.argument);
  return node?.type === 'Identifier' ? [node.name] : [];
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
