/** Finds the names that a student can import, and the edits that import one. */
import ts from '@typescript/typescript6';

export interface Edit {
  from: number;
  to: number;
  insert: string;
}

/** Returns the exports of the packages. `paths` contains the main file of each package. */
export function importableNames(
  service: ts.LanguageService,
  paths: ts.MapLike<string[]>,
  packages: readonly string[],
): { label: string; detail: string }[] {
  const program = service.getProgram() as ts.Program;
  const checker = program.getTypeChecker();
  return packages.flatMap((detail) => {
    const source = program.getSourceFile(paths[detail]?.[0] ?? '');
    const module = source && checker.getSymbolAtLocation(source);
    return module ? checker.getExportsOfModule(module).map(({ name }) => ({ label: name, detail })) : [];
  });
}

const cannotFindName = 2304;

/** Returns the edits that import the unknown name at `position` from one of the packages. */
export function importEdits(
  service: ts.LanguageService,
  path: string,
  position: number,
  packages: readonly string[],
): Edit[] {
  const format = ts.getDefaultFormatCodeSettings('\n');
  const preferences = { importModuleSpecifierPreference: 'non-relative', quotePreference: 'single' } as const;
  const fix = service
    .getCodeFixesAtPosition(path, position, position, [cannotFindName], format, preferences)
    .find(({ fixName, description }) => fixName === 'import' && packages.some((name) => description.includes(name)));
  return (fix?.changes[0]?.textChanges ?? []).map(({ span, newText }) => ({
    from: span.start,
    to: span.start + span.length,
    insert: newText,
  }));
}
