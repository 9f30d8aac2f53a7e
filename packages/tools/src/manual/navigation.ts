/** Writes the contents and the links to the next page, for readers of the Markdown files of the book and the mentor's guide. */
import { basename } from 'node:path';
import { siteMessages } from '@weekend/book/languages';
import { findNextPage, type Page, pagesBeside } from '@weekend/book/pages';
import { slug } from '@weekend/book/slug';
import type { Language } from '@weekend/messages/language';
import { type Stage, stages } from '@weekend/workshop/stages';
import { readTask } from '@weekend/workshop/task';
import { withGeneratedPart } from './generated-part.ts';

/** Returns the page's text with links at its end. The first page also gets the contents, at the place that it marks. */
export function withNavigation(text: string, page: Page): string {
  const labels = siteMessages[page.language];
  const [first = page] = pagesBeside(page);
  const next = findNextPage(page);
  const links = next ? [`${labels.nextPage}${formatLink(next)}`] : [];
  let body = text.replace(/^<!-- next: .*<!-- \/next -->$/ms, '').trimEnd();
  if (page.source === first.source)
    body = withGeneratedPart(body, 'contents', `## ${labels.contents}\n\n${formatContents(page)}`);
  else links.push(`[${labels.contents}](${basename(first.source)}#${slug(labels.contents)})`);
  return `${body}\n\n<!-- next: npm run manual -->\n\n---\n\n${links.join(' · ')}\n\n<!-- /next -->\n`;
}

const heads: Record<Language, string> = { en: '| chapter | stages |', ja: '| 章 | ステージ |' };

function formatContents(first: Page): string {
  const { part, language } = first;
  const all = pagesBeside(first);
  if (part === 'mentor') return all.map((page) => `- ${formatLink(page)}`).join('\n');
  const stagesByChapter = Map.groupBy(stages, (stage) => findChapter(stage, language));
  const rows = all.map((page) => {
    const names = stagesByChapter
      .get(basename(page.source))
      ?.map(({ number, texts }) => `${number} ${texts[language].title}`);
    return `| ${formatLink(page)} | ${names?.join(', ') ?? ''} |`;
  });
  return [heads[language], '|---|---|', ...rows].join('\n');
}

/** Returns the file name of the chapter that the steps of a stage link most often. */
function findChapter(stage: Stage, language: Language): string | undefined {
  const files = readTask(stage, language).steps.flatMap(({ book }) =>
    book ? basename(book.href.replace(/#.*/, '')) : [],
  );
  const countOf = (file: string): number => files.filter((each) => each === file).length;
  return files.toSorted((a, b) => countOf(b) - countOf(a))[0];
}

const formatLink = ({ title, source }: Page): string => `[${title}](${basename(source)})`;
