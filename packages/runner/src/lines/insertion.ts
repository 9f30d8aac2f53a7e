/** A text to insert into a source. Texts at the same position are sorted by `order`. */
export type Insertion = [at: number, order: number, text: string];

export function applyInsertions(source: string, insertions: readonly Insertion[]): string {
  let output = '';
  let position = 0;
  for (const [at, , text] of insertions.toSorted((a, b) => a[0] - b[0] || a[1] - b[1])) {
    output += source.slice(position, at) + text;
    position = at;
  }
  return output + source.slice(position);
}
