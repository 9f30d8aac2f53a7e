/**
 * Reads the marks that a solution has for the generator of stubs and checkpoints. A *reason* is a line `// why: TEXT`. It explains
 * the code below it, and is the only comment that a checkpoint keeps.
 */

const reasonLine = /^( *)\/\/ why: (.*\r?\n)/gm;

/** Returns whether a comment, including its slashes, is a reason. */
export const isReason = (comment: string): boolean => comment.startsWith('// why: ');

/** Removes the lines that are reasons. */
export const withoutReasons = (text: string): string => text.replaceAll(reasonLine, '');

/** Turns each reason into a plain comment on the same line. */
export const unmarkReasons = (text: string): string => text.replaceAll(reasonLine, '$1// $2');

/** Returns whether a line only instructs the generator of stubs and checkpoints: `// stub: …` or `// step 3`. */
export const isGeneratorLine = (line: string): boolean => /^\s*\/\/ (stub:|step \d+( to \d+)?( only:|\s*$))/.test(line);

/** Returns a solution as readers see it: without the generator's lines, and with its reasons as plain comments. */
export const withoutMarks = (text: string): string =>
  unmarkReasons(text)
    .split('\n')
    .filter((line) => !isGeneratorLine(line))
    .join('\n');
