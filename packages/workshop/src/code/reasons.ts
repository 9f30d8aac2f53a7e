/** A *reason* is a line `// why: TEXT` in a solution. It explains the code below it, and is the only comment that a checkpoint keeps. */

const reasonLine = /^( *)\/\/ why: (.*\r?\n)/gm;

/** Returns whether a comment, including its slashes, is a reason. */
export const isReason = (comment: string): boolean => comment.startsWith('// why: ');

/** Removes the lines that are reasons. */
export const withoutReasons = (text: string): string => text.replaceAll(reasonLine, '');

/** Turns each reason into a plain comment on the same line. */
export const unmarkReasons = (text: string): string => text.replaceAll(reasonLine, '$1// $2');
