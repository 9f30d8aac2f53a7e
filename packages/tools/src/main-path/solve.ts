/** Derives the file of a student who has solved only the main path. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { furtherHandlers } from '@weekend/workshop/main-path';
import { referenceFile, type Stage } from '@weekend/workshop/stages';
import { parseSync, type Statement } from 'oxc-parser';
import { replaceWithStubs } from '../stubs/derive.ts';

/**
 * Returns the stage's `main-path.ts`. Without such a file, returns the reference solution with `notWritten` in the
 * functions that go further, and without their helpers.
 */
export function solveMainPath(stage: Stage): string {
  const file = referenceFile(stage);
  const simpler = join(dirname(file), 'main-path.ts');
  if (existsSync(simpler)) return readFileSync(simpler, 'utf8');
  const reference = readFileSync(file, 'utf8');
  const unwritten = replaceWithStubs(reference, file, furtherHandlers(stage));
  return removeUnused(withoutComments(unwritten));
}

export const withoutComments = (code: string): string => code.replaceAll(/\/\*[\s\S]*?\*\/|\/\/.*/g, '');

function removeUnused(code: string): string {
  for (const statement of parseSync('stage.ts', code).program.body) {
    const rest = code.slice(0, statement.start) + code.slice(statement.end);
    const names = declaredNames(statement);
    const isUsed = names.some((name) => new RegExp(`\\b${name}\\b`).test(rest.replaceAll(/'.*?'/g, '')));
    if (names.length > 0 && !isUsed) return removeUnused(rest);
  }
  return code;
}

function declaredNames(statement: Statement): string[] {
  if (statement.type === 'ImportDeclaration') return statement.specifiers.map(({ local }) => local.name);
  if (statement.type === 'FunctionDeclaration' && statement.id) return [statement.id.name];
  if (statement.type !== 'VariableDeclaration') return [];
  return statement.declarations.flatMap(({ id }) => (id.type === 'Identifier' ? [id.name] : []));
}
