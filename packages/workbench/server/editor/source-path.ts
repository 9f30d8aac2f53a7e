/** Decides which files the editor may write. The pages and the server share these rules. */

export const maxFileBytes: number = 2 ** 20;

/** Returns whether a path inside the folder of a stage names a source file. Tests, settings and hidden files do not count. */
export const isSourcePath = (path: string): boolean =>
  path.length <= 200 &&
  /^([\p{L}\w-]+\/)*[\p{L}\w][\p{L}\w .-]*\.m?[jt]s$/u.test(path) &&
  !/\.test\.|vite(st)?\.config\.|node_modules/i.test(path);
