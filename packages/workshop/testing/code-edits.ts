/** Generates edits of a source file without types, for tests of the comparison. */
import type { AnyNode, Program } from 'acorn';
import { full } from 'acorn-walk';
import { parseSource } from '../src/parse-source.ts';

type Edit = [start: number, end: number, text: string];

const applyEdits = (text: string, edits: Edit[]): string =>
  edits.toSorted((a, b) => b[0] - a[0]).reduce((all, [from, to, by]) => all.slice(0, from) + by + all.slice(to), text);

function nodesOf(root: AnyNode | string): AnyNode[] {
  const nodes: AnyNode[] = [];
  full(typeof root === 'string' ? (parseSource(root) as Program) : root, (node) => nodes.push(node));
  return nodes;
}

function outerFunctions(text: string): Extract<AnyNode, { params: unknown }>[] {
  const all = nodesOf(text).filter((node) => 'params' in node);
  return all.filter((node) => !all.some(({ start, end }) => start < node.start && end >= node.end));
}

/** Renames local variables, adds unused parameters and breaks lines. `choices` selects among the possible edits. */
export function restyle(text: string, choices: readonly boolean[]): string {
  const pick = <Each>(all: Each[]): Each[] => all.filter((_, i) => choices[i % choices.length]);
  const edits = outerFunctions(text).flatMap(({ params, body }) => {
    const nodes = [...params, body].flatMap(nodesOf);
    const declared = [
      ...params,
      ...nodesOf(body).flatMap((node) => (node.type === 'VariableDeclarator' ? node.id : [])),
    ];
    const names = pick(declared).flatMap((node) => ('name' in node ? node.name : []));
    const members = nodes.flatMap((node): AnyNode[] => ('properties' in node ? node.properties : []));
    const renames = nodes.flatMap((node): Edit[] => {
      if (node.type !== 'Identifier' || !names.includes(node.name)) return [];
      const isShorthand = members.some((each) => 'shorthand' in each && each.shorthand && each.start === node.start);
      return [[node.start, node.end, `${isShorthand ? `${node.name}: ` : ''}größe_${node.name}`]];
    });
    const parameters = params.slice(-1).flatMap(({ type, end }): Edit[] => {
      const hasParentheses = /^\s*[,)]/.test(text.slice(end));
      return type === 'Identifier' && hasParentheses ? [[end, end, ', unusedParameter']] : [];
    });
    const breaks = [...members, ...nodes.flatMap((node) => ('arguments' in node ? node.arguments : []))];
    return [...renames, ...pick(parameters), ...pick(breaks).map(({ start }): Edit => [start, start, ' /* } */\n'])];
  });
  return applyEdits(text, edits);
}

/** Returns each text in which the last statement of a block has moved behind the block, or the next statement into it. */
export function moveStatements(text: string): string[] {
  const lists = nodesOf(text).flatMap((node) => (node.type === 'BlockStatement' ? [node.body] : []));
  return lists.flatMap((list) =>
    list.flatMap((node, i) => {
      const block = node.type === 'IfStatement' ? (node.alternate ?? node.consequent) : 'body' in node && node.body;
      if (!block || Array.isArray(block) || block.type !== 'BlockStatement' || 'params' in node) return [];
      const move = (moved: AnyNode | undefined, to: number): string[] => {
        if (!moved || !/Expression|Return/.test(moved.type)) return [];
        const code = `\n/* moved */ ${text.slice(moved.start, moved.end)} /* end */\n`;
        return [
          applyEdits(text, [
            [moved.start, moved.end, ';'],
            [to, to, code],
          ]),
        ];
      };
      return [...move(block.body.at(-1), block.end), ...move(list[i + 1], block.end - 1)];
    }),
  );
}

/** Returns each text in which one operator in a function is another one. */
export const changeOperators = (text: string): string[] =>
  outerFunctions(text)
    .flatMap(({ body }) => nodesOf(body))
    .flatMap((node) => {
      if (node.type !== 'BinaryExpression' || text.slice(node.left.end, node.right.start) !== ` ${node.operator} `)
        return [];
      const operator = node.operator === '<' ? '<=' : '<';
      return applyEdits(text, [[node.left.end, node.right.start, ` ${operator} /* changed */ `]]);
    });

/** Renames the first local variable, or the first parameter of a method. Adds a variable to a file without one. */
export function renameVariable(text: string): string {
  const [, name] = /^ +(?:const|let) (\w+)/m.exec(text) ?? /^ {2}\w+\((\w+)/m.exec(text) ?? [];
  if (!name) return `${text}export const added = 1;\n`;
  return text.replaceAll(new RegExp(`(?<![.\\w])${name}\\b`, 'g'), 'renamed');
}
