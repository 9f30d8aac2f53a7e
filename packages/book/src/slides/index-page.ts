/** Writes the index of the slides: the talks by day, and then the full decks of the chapters. */
import { existsSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { escapeHtml } from '@weekend/protocol/escape-html';
import { type Language, siteMessages } from '../languages.ts';
import { type Page, pages, readPage } from '../pages.ts';

/** Writes `index.html` into the folder of one language's slides. It links to a PDF or to the book only if that file exists. */
export function writeIndex(folder: string, language: Language, allTalks: readonly Page[]): void {
  const chapters = pages().filter((page) => page.part === 'chapter' && page.language === language);
  if (chapters.length === 0) return;

  const messages = siteMessages[language];
  const talks = allTalks.filter((page) => page.language === language);
  const sheets = readPage({ source: `mentor/${language}/01-timetable.md` });
  const days = [...groupByDay(talks, sheets)].map(
    ([day, own]) => `<h3>${escapeHtml(day || messages.otherTalks)}</h3>\n<ul>${formatItems(own, folder)}</ul>`,
  );
  const book = `../../${language}/index.html`;

  writeFileSync(
    join(folder, 'index.html'),
    `<!doctype html>
<html lang="${language}">
<meta charset="utf-8">
<link rel="icon" href="data:,">
<meta name="viewport" content="width=device-width,initial-scale=1">
<title>${messages.slides} · ${messages.title}</title>
<style>body { max-width: 40em; margin: 3em auto; padding: 0 1em; font: 18px/1.8 system-ui, sans-serif; color-scheme: light dark; }</style>
<main>
<h1>${messages.slides}</h1>
<p>${messages.slideKeys}</p>
${talks.length > 0 ? `<h2>${messages.talks}</h2>` : ''}
${days.join('\n')}
<h2>${messages.allSlides}</h2>
<ul>${formatItems(chapters, folder)}</ul>
${existsSync(join(folder, book)) ? `<p><a href="${book}">${messages.home}</a></p>` : ''}
</main>
`,
  );
}

/** Groups the talks by the headings above their first links in the run sheets. Talks without a link come last, under ''. */
export function groupByDay<Talk extends Pick<Page, 'source'>>(
  talks: readonly Talk[],
  sheets: string,
): Map<string, Talk[]> {
  const textBefore = ({ source }: Talk): string => sheets.split(`talks/${basename(source)}`)[0] ?? '';
  const ordered = talks.toSorted((a, b) => textBefore(a).length - textBefore(b).length);
  return Map.groupBy(ordered, (talk) => (textBefore(talk) === sheets ? '' : findLastDay(textBefore(talk))));
}

/** Returns the headings of the text's last section and subsection, without the time of day. */
function findLastDay(text: string): string {
  const section = text.split(/^(?=## )/m).at(-1) ?? '';
  const [heading, ...subheadings] = section.match(/(?<=^###? ).*/gm) ?? [];
  return [heading, ...subheadings.slice(-1)].join(' · ').replace(/( morning| afternoon|の午前|の午後)$/, '');
}

const formatItems = (decks: readonly Page[], folder: string): string =>
  decks.map((page) => `<li>${formatLinks(page, folder)}</li>`).join('\n');

/** Only a full deck shows its chapter's number, by which the run sheets name it. */
function formatLinks({ part, source, title }: Page, folder: string): string {
  const name = basename(source, '.md') + (part === 'chapter' ? '-all' : '');
  const label = part === 'chapter' ? title : title.replace(/^\d+ · /, '');
  const address = encodeURIComponent(name);
  const pdf = existsSync(join(folder, `${name}.pdf`)) ? ` · <a href="${address}.pdf">PDF</a>` : '';
  return `<a href="${address}.html">${escapeHtml(label)}</a>${pdf}`;
}
