/** Breaks texts between their sentences, because half a sentence is hard to read. */
import { displayWidth, wrapText } from '@weekend/system/terminal/text';

/** Each sentence keeps the space that follows it. */
const splitSentences = (text: string): string[] => text.replaceAll(/\s+/g, ' ').split(/(?<=[.?] |。)/);

/** Like `wrapText`, but a sentence that does not fit into the rest of a line starts a new line. */
export function wrapSentences(text: string, first: string, columns: number): string[] {
  const indent = ' '.repeat(displayWidth(first));
  const groups: string[] = [];
  for (const sentence of splitSentences(text)) {
    const joined = `${groups.at(-1) ?? ''}${sentence}`;
    if (groups.length > 0 && displayWidth(indent + joined.trimEnd()) <= columns) groups[groups.length - 1] = joined;
    else groups.push(sentence);
  }
  return groups.flatMap((group, i) => wrapText(group, i === 0 ? first : indent, columns));
}
