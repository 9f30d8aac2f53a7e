/**
 * Creates a chapter's slides from the chapter. A comment below a heading defines a slide:
 *     <!-- slide
 *     [[diagram]]
 *     - a point
 *     -->
 * `[[diagram]]` stands for the first diagram of the section below the heading. `[[figure]]`, `[[table]]`, `[[code]]` and
 * `[[output]]` work in the same way. The sentences of the section become the speaker's notes. A first line `title: …`
 * gives the slide another title than the heading.
 */
import { slug } from '../slug.ts';

export interface Slide {
  /** The anchor of the slide's section in the book. */
  anchor: string;
  title: string;
  /** The Markdown of the slide, without its picture. */
  text: string;
  picture: Picture | undefined;
  /** The speaker's notes, in Markdown. */
  notes: string;
}

export type Picture = { kind: 'mermaid'; code: string } | { kind: 'figure'; file: string; caption: string };

export interface Deck {
  title: string;
  slides: readonly Slide[];
}

const mark = /^<!-- slide\n(.*?)^-->\n/ms;
const fence = /^```.*?^```$/gms;
/** Matches an image on a line of its own. The groups are its caption and its file. */
export const imageLine = /^!\[([^\]\n]*)\]\(<?([^\]\n]*?\.\w+)>?(?: "[^"\n]*")?\) *$/m;

export function createDeck(chapter: string): Deck {
  const [opening = '', ...sections] = chapter.split(/^(?=#{2,3} )/m);
  return {
    title: opening.match(/^# (.*)$/m)?.[1] ?? '',
    slides: sections.flatMap((section) => slideOf(section) ?? []),
  };
}

function slideOf(section: string): Slide | undefined {
  const request = section.match(mark)?.[1];
  if (request === undefined) return undefined;
  const heading = section.match(/^#+ (.*)$/m)?.[1] ?? '';
  const [titleLine = '', title = heading] = request.match(/^title: (.*)\n/) ?? [];
  const slideText = section.replace(mark, '').replace(/^#+ .*\n/, '');
  let picture: Picture | undefined;
  const text = request.slice(titleLine.length).replaceAll(/^\[\[(\w+)\]\]\n?/gm, (_all, name: string) => {
    if (name === 'diagram' || name === 'figure') {
      picture = pictureIn(slideText, name, title);
      return '';
    }
    return `${findBlock(slideText, name, title)}\n`;
  });
  return {
    anchor: slug(heading),
    title,
    text: withoutFiles(text.trim()),
    picture,
    notes: withoutFiles(notesOf(slideText)),
  };
}

function pictureIn(section: string, name: 'diagram' | 'figure', title: string): Picture {
  const code = section.match(/^```mermaid\n(.*?)^```$/ms)?.[1];
  if (name === 'diagram' && code) return { kind: 'mermaid', code };
  const [, caption, file] = section.match(imageLine) ?? [];
  if (name === 'figure' && caption !== undefined && file) return { kind: 'figure', caption, file };
  throw new Error(
    `Cannot make the slide "${title}": it should show the first ${name} of its section, but the section has none`,
  );
}

function findBlock(section: string, name: string, title: string): string {
  const shapes: Record<string, RegExp> = {
    table: /^\|.*\|\n(?:\|.*\|\n?)+/m,
    code: /^```(?:ts|sh)\b.*?^```$/ms,
    output: /^```text\n.*?^```$/ms,
  };
  const found = shapes[name] && section.match(shapes[name])?.[0];
  if (found) return found.trimEnd();
  throw new Error(
    `Cannot make the slide "${title}": it should show the first ${name} of its section, but the section has none`,
  );
}

/** Replaces links to files of the repository by their text, because slides are used without the repository. */
const withoutFiles = (markdown: string): string => markdown.replaceAll(/(?<!!)\[([^\]]+)\]\((?!https?:)[^)]*\)/g, '$1');

/** Returns the sentences of a section, without code, comments, tables and pictures. */
const notesOf = (section: string): string =>
  section
    .replaceAll(fence, '')
    .replaceAll(/^<!--.*?-->/gms, '')
    .split(/\n{2,}/)
    .map((block) => block.trim())
    .filter((block) => block !== '' && !/^([|!<]|#)/.test(block))
    .join('\n\n');
