/** Escapes text for HTML and SVG, also for an attribute in quotes. */

const entities: Record<string, string> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;', "'": '&#39;' };

/** Also replaces invisible characters: XML forbids control characters, and a change of the text direction can disguise a name. */
export const escapeHtml = (text: string): string =>
  text.replaceAll(/[&<>"']|[^\P{C}\n\t]/gu, (character) => entities[character] ?? '\ufffd');
