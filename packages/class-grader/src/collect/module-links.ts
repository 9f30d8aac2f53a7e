/** Reads what a student's file imports and exports. */
import { parseSource, stripTypes } from '@weekend/workshop/parse-source';
import { type ExportNamedDeclaration, tokenizer, tokTypes } from 'acorn';

/**
 * Returns each string in the code that is a relative path of a source file. The code without types gives all imports that
 * run. The original text adds the imports of types, and those before a syntax error.
 */
export function relativeImports(text: string): string[] {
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
  return [...found].filter((path) => /^\.{1,2}\/.{1,200}\.[cm]?[jt]s$/.test(path));
}

/** Returns whether the file exports the name. A file with a syntax error counts if it contains the stub's declaration. */
export function exportsName(text: string, name: string): boolean {
  const body = text.includes(name) ? parseSource(text)?.body : [];
  if (!body) return text.includes(`export const ${name}`);
  return body.some((node) => node.type === 'ExportNamedDeclaration' && namesOf(node).includes(name));
}

function namesOf({ declaration, specifiers }: ExportNamedDeclaration): string[] {
  const declared = declaration?.type === 'VariableDeclaration' ? declaration.declarations : [declaration];
  return [...declared.map((each) => each?.id), ...specifiers.map(({ exported }) => exported)].flatMap((id) =>
    id?.type === 'Identifier' ? [id.name] : [],
  );
}
