/** Parses a student's TypeScript file, and never runs it. The libraries load on first use, because most commands need neither. */
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import type { Comment, Program } from 'acorn';
import { completeSpecifier } from './loader/load-student-file.ts';

const require = createRequire(import.meta.url);

/** Replaces the types by spaces, so that all lines keep their numbers. Node's own function would print a warning. */
export function stripTypes(text: string): string {
  const { transformSync }: typeof import('amaro') = require('amaro');
  try {
    return transformSync(text, { mode: 'strip-only' }).code;
  } catch (error) {
    // A syntax error is a plain object. After a crash, for example in deeply nested code, the library must be loaded again.
    if (error instanceof Error)
      for (const file of Object.keys(require.cache))
        if (file.startsWith(dirname(require.resolve('amaro')))) delete require.cache[file];
    throw error;
  }
}

/** Returns the syntax tree without types, or `undefined` if Node.js could not run the file. Appends the comments to `comments`. */
export function parseSource(text: string, comments: Comment[] = []): Program | undefined {
  const { parse }: typeof import('acorn') = require('acorn');
  try {
    return parse(stripTypes(text), {
      ecmaVersion: 'latest',
      sourceType: 'module',
      locations: true,
      onComment: comments,
    });
  } catch {
    return undefined;
  }
}

/** Returns the specifiers of the files that Node.js loads for this text. Leaves out packages, `import type` and computed specifiers. */
export function listLoadedPaths(text: string): string[] {
  const { full }: typeof import('acorn-walk') = require('acorn-walk');
  const program = parseSource(text);
  const specifiers: string[] = [];
  if (program)
    full(program, (node) => {
      if ('source' in node && node.source?.type === 'Literal') specifiers.push(String(node.source.value));
    });
  return specifiers.filter((specifier) => /^[./]|^file:/.test(specifier));
}

/**
 * Returns each string in the code that is a relative path of a source file. The code without types gives all imports that
 * run. The original text adds the imports of types, and those before a syntax error. An incomplete path such as `./votes` gives
 * each file that it may mean, so that a copy of the solution gets the same advice as the original.
 */
export function relativeImports(text: string): string[] {
  if (!text.includes('./')) return [];
  const { tokenizer, tokTypes }: typeof import('acorn') = require('acorn');
  const found = new Set<string>();
  for (const read of [() => stripTypes(text), () => text]) {
    try {
      for (const token of tokenizer(read(), { ecmaVersion: 'latest', sourceType: 'module' }))
        if (token.type === tokTypes.string || token.type === tokTypes.template)
          found.add(String(Reflect.get(token, 'value')));
    } catch {
      // The grade reports the syntax error.
    }
  }
  // Node.js reads an import as a URL, in which a backslash is a slash.
  return [...found]
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => /^\.{1,2}\/.{1,204}$/.test(path))
    .flatMap((path) => (/\.([cm]?ts|cjs)$/.test(path) ? path : completeSpecifier(path)));
}
