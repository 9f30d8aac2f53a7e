/**
 * Converts TypeScript to JavaScript for the browser. Types are replaced by spaces, so that positions in stack traces match the
 * student's file. Syntax that would need more changes, such as an enum, is an error, as in Node.js.
 */
import { stripTypes } from '@weekend/workshop/parse-source';
import { init, parse } from 'es-module-lexer';

await init();

export type Stripped =
  | { kind: 'module'; text: string; imports: readonly Import[] }
  | { kind: 'wrong'; message: string; line: number; column: number };

export interface Import {
  specifier: string;
  /** The position of the specifier in the text, without its quotes. */
  start: number;
  end: number;
  line: number;
  column: number;
}

/** Removes the types from a file. Also checks JavaScript files for syntax errors. */
export function strip(source: string): Stripped {
  try {
    const code = stripTypes(source);
    return { kind: 'module', text: code, imports: importsOf(code) };
  } catch (error) {
    const { message, startLine: line = 1, startColumn: column = 0 } = error as SyntaxTrouble;
    return { kind: 'wrong', message: message.split('\n')[0] as string, line, column: column + 1 };
  }
}

/** The errors of amaro. They are plain objects, not of class `Error`. */
interface SyntaxTrouble {
  message: string;
  startLine?: number;
  startColumn?: number;
}

function importsOf(code: string): Import[] {
  return parse(code)[0].flatMap((found) => {
    const { specifier, type } = found;
    // Skips `import.meta`, and imports whose name is calculated at run time.
    if (typeof specifier !== 'string' || (type === 'dynamic' && found.glob)) return [];
    const quotes = type === 'dynamic' ? 1 : 0;
    const start = found.start + quotes;
    const before = code.slice(0, start).split('\n');
    return [
      { specifier, start, end: found.end - quotes, line: before.length, column: (before.at(-1) as string).length + 1 },
    ];
  });
}

/** Replaces each import specifier in the text with the result of `lead`. */
export function redirected(text: string, imports: readonly Import[], lead: (specifier: string) => string): string {
  let result = '';
  let at = 0;
  for (const { specifier, start, end } of imports) {
    result += text.slice(at, start) + lead(specifier);
    at = end;
  }
  return result + text.slice(at);
}
