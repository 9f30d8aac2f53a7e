/** Finds a function in a student's file, also if the file has syntax errors. */
import { typescriptLanguage } from '@codemirror/lang-javascript';

/** Returns the position of the function's name in its definition. */
export function findFunction(text: string, name: string): number | undefined {
  const cursor = typescriptLanguage.parser.parse(text).cursor();
  while (cursor.next()) {
    if (!cursor.name.endsWith('Definition') || text.slice(cursor.from, cursor.to) !== name) continue;
    const { parent } = cursor.node;
    if (['Block', 'ArrowFunction', 'FunctionExpression'].some((body) => parent?.getChild(body))) return cursor.from;
  }
  return undefined;
}
