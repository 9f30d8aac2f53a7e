/** Splits a source file into its functions. Parses the code, and never runs it. */
import type { CodeLine } from '@weekend/workshop/comparison/compare';
import { parseSource } from '@weekend/workshop/parse-source';
import type { AnyNode } from 'acorn';
import { full } from 'acorn-walk';

/** Returns each line with the name of the outermost function around it. Other lines have an empty name. */
export function splitFunctions(file: string, source: string): (CodeLine & { name: string })[] {
  const lines = source.split(/\r\n?|\n/).map((text, i) => ({ file, line: i + 1, text, name: '' }));
  const program = parseSource(source);
  // A file with a syntax error is shown in one piece.
  if (!program) return lines;
  // The walk visits inner functions first, so outer ones overwrite them.
  full(program, (node) => {
    const name = functionName(node as AnyNode);
    if (name === undefined || !node.loc) return;
    let first = node.loc.start.line - 1;
    while (/^\s*(\/\/|\/?\*)/.test(lines[first - 1]?.text ?? '')) first--;
    for (const line of lines.slice(first, node.loc.end.line)) line.name = name;
  });
  return lines;
}

function functionName(node: AnyNode): string | undefined {
  if (node.type === 'FunctionDeclaration') return node.id?.name;
  const [key, value] =
    node.type === 'VariableDeclarator' ? [node.id, node.init] : 'key' in node ? [node.key, node.value] : [];
  return key?.type === 'Identifier' && value?.type.includes('Function') ? key.name : undefined;
}
