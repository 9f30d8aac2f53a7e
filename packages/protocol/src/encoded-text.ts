/**
 * Writes the id of a text and its values as a string: `⟦["task-starts",{"task":1}]⟧`. The string can be part of a trace or of
 * another text, and can leave a sandbox. The program that displays it chooses the language.
 */

type Values = Readonly<Record<string, string | number>>;

/** Limits the work for a text that a student's code has made up. The grader's texts are nested less deeply. */
const maxDepth = 5;

export const encodeText = (id: string, values: Values = {}): string =>
  `⟦${JSON.stringify([id, values]).replaceAll('⟦', '\\u27e6').replaceAll('⟧', '\\u27e7')}⟧`;

/** Returns the id and the values of a text that is one encoded text, or undefined for any other text. */
export function parseText(text: string): { id: string; values: Values } | undefined {
  try {
    const [id, values] = JSON.parse(/^⟦(.*)⟧$/s.exec(text)?.[1] ?? '') as [string, Values];
    return { id, values };
  } catch {
    return undefined;
  }
}

/** Replaces each encoded text by its template, in which `{name}` stands for a value. Leaves unknown ids unchanged. */
export function renderText(text: string, templates: Readonly<Record<string, string>>, depth = maxDepth): string {
  if (depth === 0) return text;
  return text.replaceAll(/⟦([^⟦⟧]*)⟧/g, (whole, json: string) => {
    try {
      const [id, values] = JSON.parse(json) as [string, Values];
      const fill = (_: string, name: string): string => renderText(String(values[name]), templates, depth - 1);
      return templates[id]?.replaceAll(/\{(\w+)\}/g, fill) ?? whole;
    } catch {
      // The brackets are part of a student's data.
      return whole;
    }
  });
}
