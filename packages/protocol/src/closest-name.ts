/** Finds the name that a user probably meant. */

/** Returns the most similar name, or undefined if no name is similar. */
export function closestName(word: string, names: readonly string[]): string | undefined {
  const candidates = names.map((name) => ({ name, distance: editDistance(word.toLowerCase(), name.toLowerCase()) }));
  candidates.sort((a, b) => a.distance - b.distance);
  const best = candidates[0];
  const close = best !== undefined && best.distance <= Math.max(1, Math.floor(best.name.length / 3));
  return close ? best.name : undefined;
}

/** Returns how many characters must be added, removed or changed to turn one word into the other (Levenshtein). */
function editDistance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (const [i, character] of [...a].entries()) {
    const next = [i + 1];
    for (let j = 0; j < b.length; j++) {
      const changed = (row[j] as number) + (character === b[j] ? 0 : 1);
      next.push(Math.min(changed, (row[j + 1] as number) + 1, (next[j] as number) + 1));
    }
    row = next;
  }
  return row[b.length] as number;
}
