/** Compares the output that a page shows with the real output of its commands. */
import { anyNumber, maskVaryingNumbers, numberPattern } from './varying-numbers.ts';

/**
 * Returns the shown lines that the real output does not have. The page may leave out lines, and `…` stands for any part of a line.
 * The order does not matter, because each run has another leader. A line that is shown twice must be printed twice.
 */
export function findMissingLines(shown: string, real: string): string[] {
  const printed = maskIds(real).split('\n').map(normalize).join('\n');
  const matched: string[] = [];
  const isPrinted = (text: string): boolean =>
    countMatches(text, printed) > matched.filter((each) => each === text).length;
  const patterns = maskVaryingNumbers(maskIds(shown)).split('\n').map(normalize);
  const lines = shown
    .split('\n')
    .map((line, at) => ({ line, pattern: patterns[at] }))
    .filter(({ line }) => /[^\s…]/.test(line));
  const missing: string[] = [];
  while (lines.length > 0) {
    // The page may wrap a sentence at another word, so a line may match only together with the next ones.
    const joined = lines
      .map((_, last) => lines.slice(0, last + 1))
      .map((group) => group.map(({ pattern }) => pattern).join(''));
    const text = joined.find(isPrinted);
    if (text === undefined) missing.push(...lines.splice(0, 1).map(({ line }) => line));
    else {
      matched.push(text);
      lines.splice(0, joined.indexOf(text) + 1);
    }
  }
  return missing;
}

/** Matches the words with which a report, `class grade` or a cluster's command announces a failure, in both languages. */
const failure =
  /✘|Nothing commits|is stuck|do not agree on a leader|does not pass yet|common mistakes: [1-9]|コミットが進みません|認識が一致しません|まだ合格していません|よくある間違い：[1-9]/;

/** Returns whether a command has printed a failure that the page shows too. Such a command may exit with 1. */
export const isShownFailure = (shown: string, real: string): boolean => failure.test(shown) && failure.test(real);

/** Makes all ids and hashes equal. */
const maskIds = (text: string): string => text.replaceAll(/\b[\da-f]{6,}(-[\da-f]{4,})*(?![a-z])/g, '0');

/** Removes spaces, and shortens node names. Puts each number in brackets, so that it cannot match a part of another number. */
const normalize = (line: string): string =>
  line
    .replaceAll(numberPattern, '‹$&›')
    .replaceAll(new RegExp(`\\bnode(?=[‹${anyNumber}])`, 'g'), 'n')
    .replaceAll(/\s/g, '');

const wildcards: Readonly<Record<string, string>> = { '…': '.*', [anyNumber]: '‹[^›]+›' };

/** Counts how often `text` fills a whole printed line, or several whole lines in a row. */
function countMatches(text: string, printed: string): number {
  const characters = [...text].map((each) => wildcards[each] ?? each.replace(/[$()*+.?[\\\]^{|}]/, '\\$&'));
  return printed.match(new RegExp(`^${characters.join('\\n?')}$`, 'gm'))?.length ?? 0;
}
