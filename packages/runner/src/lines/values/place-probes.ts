/** Chooses the expressions whose values the instrumented copy records: what the code compares, computes, saves and sends. */
import type { AnyNode, CallExpression, VariableDeclarator } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { lineOf, Probes } from './probes.ts';
import type { ClauseForm, Role } from './site.ts';
import * as syntax from './syntax.ts';

const changesList = /^(push|unshift|splice|sort|reverse|shift|pop|add)$/;
const searchesList = /^(filter|includes|indexOf|has|reduce)$/;
const repeatsCallback = /^(forEach|map|flatMap|filter|find\w*|some|every|reduce)$/;

export function placeProbes(program: AnyNode, source: string): Probes {
  const paths = new Map<AnyNode, AnyNode[]>();
  fullAncestor(program, (node, _, path) => void paths.set(node, [...(path as AnyNode[])]));
  const probes = new Probes(source, paths);
  const uses = Map.groupBy(paths.keys(), syntax.nameOf);

  // The walk visits a node after its parts, so a statement records its result after its operands.
  for (const [node, path] of paths) {
    const parent = path.at(-2) ?? node;
    if (probes.hasScope(node)) watchScope(probes, node, parent);
    if (isTest(node, parent) || isWholeCondition(node, parent)) watchCondition(probes, node, parent);
    if (node.type === 'VariableDeclarator') watchVariable(probes, node, path.at(-3) ?? node, uses);
    else watchOther(probes, node, path);
  }
  return probes;
}

function watchOther(probes: Probes, node: AnyNode, path: readonly AnyNode[]): void {
  if (!path.some(syntax.isCondition)) for (const input of inputsOf(node)) probes.watch(input, { role: 'input' });
  if (node.type === 'CallExpression') watchCall(probes, node, path.at(-2));
  if (node.type === 'ReturnStatement' && node.argument) watchReturn(probes, node.argument);
  if (node.type === 'ExpressionStatement') watchChange(probes, node.expression, path);
}

/** Returns a computed index, the computed arguments of a call, or the numbers from which `Math.min` or `Math.max` chooses. */
function inputsOf(node: AnyNode): AnyNode[] {
  if (node.type === 'MemberExpression')
    return syntax.isArithmetic(node.property) || syntax.methodOf(node.property) ? [node.property] : [];
  if (node.type !== 'CallExpression') return [];
  if (syntax.nameOf(syntax.receiverOf(node)) !== 'Math') return node.arguments.filter(syntax.isArithmetic);
  const isChoice = (each: AnyNode): boolean => /^(min|max)$/.test(syntax.methodOf(each));
  const isNumber = (each: AnyNode): boolean => !syntax.isLiteral(each) && each.type !== 'SpreadElement';
  return isChoice(node) ? node.arguments.filter((each) => isNumber(each) && !isChoice(each)) : [];
}

/** `uses` has the identifiers of the file, by name. */
function watchVariable(
  probes: Probes,
  { id, init, end }: VariableDeclarator,
  block: AnyNode,
  uses: ReadonlyMap<string, AnyNode[]>,
): void {
  if (!init || id.type !== 'Identifier' || syntax.isLoop(block)) return;
  const later = (uses.get(id.name) ?? []).filter(({ start }) => start >= end && start < block.end);
  watchResult(probes, init, { role: 'variable', usedIn: later.map(lineOf) }, id.name);
}

const isTest = (node: AnyNode, parent: AnyNode): boolean =>
  'test' in parent && parent.test === node && parent.type !== 'SwitchCase';

const isWholeCondition = (node: AnyNode, parent: AnyNode): boolean =>
  syntax.isCondition(node) && (!syntax.isCondition(parent) || syntax.isComparison(parent));

function watchScope(probes: Probes, node: AnyNode & { body: AnyNode }, parent: AnyNode): void {
  if ('params' in node) {
    const callback = repeatsCallback.test(syntax.methodOf(parent)) ? 'pass' : 'callback';
    probes.beginScope(node, 'callee' in parent ? callback : 'function', node.params.flatMap(syntax.variablesOf));
    if (node.body.type !== 'BlockStatement') watchReturn(probes, node.body);
    return;
  }

  const declared = node.type === 'ForStatement' ? node.init : 'left' in node ? node.left : undefined;
  const hidden = node.body.type === 'BlockStatement' ? node.body.body.flatMap(syntax.variablesOf) : [];
  const variables = syntax.variablesOf(declared).filter((name) => !hidden.includes(name));
  probes.beginScope(node, 'pass', variables);
  probes.watchLoop(node, node.type === 'ForOfStatement' ? node.right : undefined);
}

function watchCondition(probes: Probes, whole: AnyNode, parent: AnyNode): void {
  const clauses = clausesOf(whole, false);
  for (const { node, isNegated } of clauses) {
    const sides = node.type === 'BinaryExpression' && syntax.isComparison(node) ? [node.left, node.right] : [];
    for (const side of sides.filter((each) => !syntax.isLiteral(each)))
      probes.watch(side, { role: 'operand', clause: node.end, isComputed: syntax.isComputed(side) });
    probes.watch(node, { role: 'clause', id: node.end, condition: whole.start, isNegated, form: formOf(node, sides) });
  }

  const variables = clauses.map(({ node }) => syntax.nameOf(node));
  const isGuard = parent.type === 'IfStatement' && !parent.alternate && syntax.leaves(parent.consequent);
  const use =
    parent.type === 'IfStatement'
      ? 'branch'
      : syntax.isLoop(parent)
        ? 'loop'
        : isTest(whole, parent)
          ? 'choice'
          : 'value';
  probes.watch(whole, { role: 'condition', id: whole.start, use: isGuard ? 'guard' : use, variables });
}

function clausesOf(node: AnyNode, isNegated: boolean): { node: AnyNode; isNegated: boolean }[] {
  if (node.type === 'UnaryExpression' && node.operator === '!') return clausesOf(node.argument, !isNegated);
  if (node.type === 'LogicalExpression' && syntax.isCondition(node))
    return [node.left, node.right].flatMap((side) => clausesOf(side, isNegated));
  return syntax.isLiteral(node) ? [] : [{ node, isNegated }];
}

function formOf(clause: AnyNode, sides: readonly AnyNode[]): ClauseForm {
  if (sides.length === 0) return syntax.isName(clause) ? 'flag' : 'call';
  if (sides.some((side) => syntax.nameOf(side) === 'undefined' || (side.type === 'Literal' && side.raw === 'null')))
    return 'presence';
  return sides.some((side) => side.type === 'Literal' && typeof side.value === 'string') ? 'tag' : 'comparison';
}

function watchCall(probes: Probes, call: CallExpression, parent: AnyNode | undefined): void {
  const method = syntax.methodOf(call);
  const list = syntax.receiverOf(call) ?? call;
  const last = call.arguments.at(-1);
  // The events show each message, but not what a node saves.
  if (method === 'save' && last) watchFields(probes, last, (value) => !syntax.isLiteral(value));
  if (method === 'send' && last) watchFields(probes, last, syntax.isComputed);
  if (searchesList.test(method)) probes.watchPath(call, list, 'before');
  if (parent?.type === 'ExpressionStatement' && changesList.test(method)) probes.watchPath(call, list, 'after');
  if (parent?.type === 'MemberExpression' && /^(filter|sort|toSorted)$/.test(method))
    probes.watch(call, { role: 'input' }, `${method}(…)`);
}

function watchChange(probes: Probes, node: AnyNode, path: readonly AnyNode[]): void {
  if (node.type === 'UpdateExpression') {
    const step = node.prefix ? 0 : node.operator === '++' ? 1 : -1;
    probes.watch(node, { role: 'result', step }, probes.textOf(node.argument));
    watchOriginal(probes, node, node.argument, path);
  }
  if (node.type !== 'AssignmentExpression' || node.left.type.endsWith('Pattern')) return;
  if (node.right.type === 'ObjectExpression') watchFields(probes, node.right, syntax.isComputed);
  else if (node.operator !== '=' || syntax.isComputed(node.right)) {
    // An element of a Uint8Array does not always store the value that it was assigned.
    const isElement = node.left.type === 'MemberExpression' && node.left.computed;
    probes.watch(node, { role: isElement ? 'assigns' : 'result' }, probes.textOf(node.left));
    watchOriginal(probes, node, node.left, path);
  }
}

/** After `let next = nextIndex[peer]`, a change of `next` also records `nextIndex[peer]`, which has not changed. */
function watchOriginal(probes: Probes, change: AnyNode, target: AnyNode, path: readonly AnyNode[]): void {
  const blocks = path.slice(path.findLastIndex((each) => syntax.isLoop(each) || syntax.isFunction(each)));
  const original = blocks
    .flatMap((block): AnyNode[] => (block.type === 'BlockStatement' ? block.body : []))
    .flatMap((statement) => (statement.type === 'VariableDeclaration' ? statement.declarations : []))
    .findLast(({ id }) => id.type === 'Identifier' && id.name === syntax.nameOf(target))?.init;
  if (original?.type === 'MemberExpression') probes.watchPath(change, original, 'after');
}

const watchReturn = (probes: Probes, node: AnyNode): void =>
  watchResult(probes, node, { role: 'returns', isComputed: syntax.isComputed(node) });

function watchResult(probes: Probes, node: AnyNode, role: Role, label?: string): void {
  if (node.type === 'ObjectExpression') watchFields(probes, node, syntax.isComputed);
  else if (role.role === 'returns' || syntax.isComputed(node)) {
    if (!syntax.isFunction(node) && node.type !== 'ClassExpression') probes.watch(node, role, label);
  }
}

function watchFields(probes: Probes, node: AnyNode, isWanted: (value: AnyNode) => boolean, label?: string): void {
  if (node.type === 'ObjectExpression') {
    for (const field of node.properties.filter((each) => each.type === 'Property'))
      watchFields(probes, field.value, isWanted, field.computed ? undefined : probes.textOf(field.key));
  } else if (isWanted(node) && node.type !== 'SpreadElement')
    probes.watch(node, { role: label && syntax.isName(node) ? 'field' : 'result' }, label);
}
