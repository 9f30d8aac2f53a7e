/** Puts the values that a reader copies from earlier output into a command, in place of the page's example values. */

const sessionIds = (text: string): string[] => text.match(/(?<="ID":")[\da-f-]{36}/g) ?? [];

export class CopiedValues {
  readonly #shownIds = new Set<string>();
  readonly #printedIds = new Set<string>();
  #modifyIndex: string | undefined;

  read(shown: string, printed: string): void {
    for (const id of sessionIds(shown)) this.#shownIds.add(id);
    if (shown) for (const id of sessionIds(printed)) this.#printedIds.add(id);
    this.#modifyIndex = /"ModifyIndex": ?(\d+)/.exec(printed)?.[1] ?? this.#modifyIndex;
  }

  /** The page's first session becomes the first printed one, and so on. `cas` gets the last printed index, unless it is 0. */
  paste(line: string): string {
    return line
      .replaceAll(/[\da-f-]{36}/g, (id) => [...this.#printedIds][[...this.#shownIds].indexOf(id)] ?? id)
      .replace(/(?<=\?cas=)[1-9]\d*/, (index) => this.#modifyIndex ?? index);
  }
}
