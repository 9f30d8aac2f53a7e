/** Searches the sections of the book and of the mentor's guide. */
import { tokenize } from '@weekend/book/tokens';
import MiniSearch, { type SearchResult } from 'minisearch';
import type { Chapter } from '../../../server/http-types.ts';

export interface Found {
  id: string;
  chapter: string;
  title: string;
  /** Plain and matching text alternate, so each odd index is a match. */
  excerpt: string[];
}

/** The book and the guide each have this limit, so that the book cannot push the guide out of the list. */
const maxResults = 12;

/** Returns a search that lists the book's sections before the guide's, and the definition of a name first. */
export function createSearch(chapters: readonly Chapter[]): (query: string) => Found[] {
  const index = new MiniSearch<{ id: string; title: string; text: string; chapter: string }>({
    fields: ['title', 'text'],
    storeFields: ['title', 'text', 'chapter'],
    tokenize,
    processTerm: (term) => term,
    searchOptions: { boost: { title: 3 }, prefix: true, combineWith: 'AND' },
  });
  for (const { id, title: chapter, sections } of chapters)
    for (const each of sections) index.add({ ...each, id: `${id}/${each.id}`, chapter });
  const definitions = new Map(chapters.flatMap(listDefinitions));

  return (query) => {
    const exact = index.search(query);
    const results = exact.length > 0 ? exact : index.search(query, { fuzzy: 0.15 });
    const definition = definitions.get(query.trim().toLowerCase());
    results.sort((a, b) => Number(b.id === definition) - Number(a.id === definition));
    const isInGuide = ({ id }: SearchResult): boolean => id.startsWith('mentor-');
    return [results.filter((result) => !isInGuide(result)), results.filter(isInGuide)]
      .flatMap((part) => part.slice(0, maxResults))
      .map(({ id, title, text, chapter, terms }) => ({ id, title, chapter, excerpt: cutExcerpt(text, query, terms) }));
  };
}

/** Returns the names that a chapter prints as bold code, which marks their definition. */
function listDefinitions({ html }: Chapter): [name: string, section: string][] {
  return html.split('<h2 id="').flatMap((part) => {
    const section = part.slice(0, part.indexOf('"'));
    const names = part.match(/(?<=<strong><code>)\w+(?=<\/code><\/strong>)/g) ?? [];
    return names.map((name): [string, string] => [name.toLowerCase(), section]);
  });
}

/** Returns the text around the best match. `terms` comes last, because it also has parts of words, such as `index` of `commitIndex`. */
function cutExcerpt(text: string, query: string, terms: readonly string[]): string[] {
  const flat = text.replaceAll(/\s+/g, ' ');
  const typed = query.match(/[\p{L}\p{N}_]+/gu) ?? [];
  const patterns = [[typed.join('.')], typed, terms].flatMap((words) => {
    const anyWord = words.toSorted((a, b) => b.length - a.length).join('|');
    // The start of a word is the better match: "term", but not "determine".
    return [new RegExp(`\\b(${anyWord})`, 'i'), new RegExp(`(${anyWord})`, 'i')];
  });
  const pattern = patterns.find((each) => each.test(flat));

  const match = pattern ? flat.search(pattern) : 0;
  const start = findWordStart(flat, Math.max(0, match - 40));
  const end = findWordStart(flat, Math.max(start, match - 40) + 130);
  const excerpt = `${start > 0 ? '… ' : ''}${flat.slice(start, end).trim()}${flat.length > end ? ' …' : ''}`;
  return pattern ? excerpt.split(pattern) : [excerpt];
}

/** Japanese has no spaces, so only a dictionary finds its words. */
const segmenter = new Intl.Segmenter('ja', { granularity: 'word' });

/** Returns the start of the word at a position, or of the word before the punctuation there. */
function findWordStart(text: string, position: number): number {
  const segments = segmenter.segment(text);
  let segment = segments.containing(position);
  while (segment && segment.index > 0 && !segment.isWordLike) segment = segments.containing(segment.index - 1);
  return segment?.index ?? text.length;
}
