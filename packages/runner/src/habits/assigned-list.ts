/** Completes advice such as `list = list.filter(…)`, which does not work for an alias or a constant. */
import type { AnyNode } from 'acorn';
import { contains, type ParsedFile } from './parsed-file.ts';
import type { Habit } from './rule.ts';

export function withAssignableList(habit: Habit, file: ParsedFile): Habit {
  const [, name] = /^(\w+) = (?:\[\.\.\.)?\1[.,]/.exec(habit.instead) ?? [];
  const list = name && file.nodes.find(({ type, start }) => type === 'Identifier' && start === habit.start);
  if (!list) return habit;
  const path = pathOf(list, file);
  if (path !== name) return { ...habit, instead: path + habit.instead.slice(name.length) };
  const isConstant = file.text(file.parent(file.parent(file.declaration(list)))).startsWith('const ');
  return isConstant ? { ...habit, constant: name } : habit;
}

/** Returns the field behind an alias, because an assignment to the alias would not change the state. */
function pathOf(node: AnyNode, file: ParsedFile): string {
  const declared = file.declaration(node);
  const owner = declared && file.closest(declared, /Declarator|Function/);
  if (owner?.type !== 'VariableDeclarator' || !owner.init) return file.text(node);
  if (owner.id.type !== 'ObjectPattern') return file.text(owner.init.type === 'MemberExpression' ? owner.init : node);
  const field = owner.id.properties.find((each) => contains(each, declared ?? node));
  return `${file.text(owner.init)}.${file.text(field).split(':')[0]}`;
}
