/** Reads what a student's file exports and imports. */

import type { ExportNamedDeclaration } from 'acorn';
import { parseSource } from '../parse-source.ts';

/** Returns whether the file exports the name. A file with a syntax error counts if it contains the stub's declaration. */
export function exportsName(text: string, name: string): boolean {
  const body = text.includes(name) ? parseSource(text)?.body : [];
  if (!body) return text.includes(`export const ${name}`);
  return body.some((node) => node.type === 'ExportNamedDeclaration' && namesOf(node).includes(name));
}

export const hasStarExport = (text: string): boolean =>
  parseSource(text)?.body.some(({ type }) => type === 'ExportAllDeclaration') ?? false;

/** Returns whether the file imports more than types from the specifier. */
export function importsValues(text: string, specifier: string): boolean {
  const body = text.includes(specifier) ? parseSource(text)?.body : [];
  return body?.some((node) => 'source' in node && node.source?.value === specifier) ?? false;
}

function namesOf({ declaration, specifiers }: ExportNamedDeclaration): string[] {
  const declared = declaration?.type === 'VariableDeclaration' ? declaration.declarations : [declaration];
  return [...declared.map((each) => each?.id), ...specifiers.map(({ exported }) => exported)].flatMap((id) =>
    id?.type === 'Identifier' ? [id.name] : [],
  );
}
