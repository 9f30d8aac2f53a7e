/**
 * Finds sequences that repeat in a list, such as the lines of a transcript. Each repetition is called a round. A
 * transcript shows the first round, the number of rounds that are left out, and the last round.
 */

export interface RepeatedRounds<Part> {
  first: readonly Part[];
  /** The number of rounds between the first and the last. */
  between: number;
  last: readonly Part[];
}

/** The maximum length of a round, and how often a round must occur before it is shortened. */
const longest = 10;
const fewest = 3;

/** Finds rounds in a list of parts, such as lines. Two parts are the same if `sameAs` returns the same text for them. */
export function findRepeatedRounds<Part>(
  parts: readonly Part[],
  sameAs: (part: Part) => string,
): (Part | RepeatedRounds<Part>)[] {
  const messages = parts.map(sameAs);
  const story: (Part | RepeatedRounds<Part>)[] = [];
  for (let i = 0; i < parts.length;) {
    const { length, count } = bestFrom(messages, i);
    if (count < fewest) {
      story.push(parts[i] as Part);
      i++;
      continue;
    }
    const end = i + length * count;
    story.push({ first: parts.slice(i, i + length), between: count - 2, last: parts.slice(end - length, end) });
    i = end;
  }
  return story;
}

/**
 * Finds the round that starts here and covers the most parts with its repetitions. Returns its length and how often it
 * occurs.
 */
function bestFrom(messages: readonly string[], from: number): { length: number; count: number } {
  let best = { length: 1, count: 1 };
  for (let length = 1; length <= longest; length++) {
    let count = 1;
    while (isEqual(messages, from, from + length * count, length)) count++;
    if (count >= fewest && count * length > best.count * best.length) best = { length, count };
  }
  return best;
}

function isEqual(messages: readonly string[], one: number, other: number, length: number): boolean {
  if (other + length > messages.length) return false;
  for (let k = 0; k < length; k++) if (messages[one + k] !== messages[other + k]) return false;
  return true;
}
