/** Formats a step of a task for the terminal. The text comes from the README. */

import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { t } from '@weekend/messages/t';
import { root } from '@weekend/system/paths';
import { weekendCommand } from '@weekend/system/terminal/command-line';
import { colorize, isPlain, wrapText } from '@weekend/system/terminal/text';
import type { Stage } from '@weekend/workshop/stages';
import { type Cases, type Step, splitAtCases, withoutTerminal } from '@weekend/workshop/steps';
import { readTask, taskFile } from '@weekend/workshop/task';
import { joinSections, type Section } from '../grade/sections.ts';
import { findOffers, markdownWithOffer } from './stub-offer.ts';

/** Returns the heading, place and text of a step. The first step begins with the task's introduction. */
export const stepLines = (stage: Stage, step: Step): string[] => [
  ...introductionLines(stage, step),
  ...ownStepLines(stage, step),
  ...answersPointerLines(stage, step),
];

/** Like `stepLines`, but without the introduction and the pointer to the answers. */
export const ownStepLines = (stage: Stage, step: Step): string[] => joinSections(stepTextSections(stage, step));

/** Returns the heading and the text of a step. Each set of cases is one section with its premise. */
export const stepTextSections = (stage: Stage, step: Step): Section[] => [
  { kind: 'step', lines: stepHeading(stage, step) },
  ...splitAtCases(markdownWithOffer(stage, step)).map(
    ({ markdown, isCases }): Section => ({ kind: 'step', lines: markdownLines(markdown), staysOnOnePage: isCases }),
  ),
];

/** Returns the answers to each set of cases of a step, as one text for each set. */
export const caseAnswerTexts = ({ answers }: Cases): string[][] =>
  answers.map(({ title, markdown }, i) => [
    colorize('bold', answers.length > 1 ? `${title} (${i + 1}/${answers.length})` : title),
    ...markdownLines(markdown),
    ...(i + 1 < answers.length ? ['', ...wrapText(t('watch-more-answers'))] : []),
  ]);

/** Says where the answers to a step's cases are, for a text that has no line of keys. */
export const answersPointerLines = (stage: Stage, step: Step): string[] =>
  step.cases ? ['', ...wrapText(t('step-answers', { place: `${taskFile(stage)}:${step.line}` }), '  ')] : [];

/** Offers the helpers and imports that the file needs for a step. */
export const stubOfferLines = (stage: Stage, step: Step): string[] =>
  Object.values(findOffers(stage, step)).flat().flatMap(markdownLines);

/** Returns the task's introduction for its first step, and nothing for the others. */
export const introductionLines = (stage: Stage, step: Step): string[] =>
  step.number > 1 ? [] : [...markdownLines(withoutTerminal(readTask(stage).introduction)), ''];

export const stepHeading = (stage: Stage, step: Step): string[] => [
  colorize('bold', step.heading),
  `  ${taskLink(stage, step)}`,
];

/** Returns the place of a step in the README. The first step needs the introduction, so its place is the whole file. */
export function taskLink(stage: Stage, step?: Step): string {
  const [file, line] = [taskFile(stage), step && step.number > 1 ? step.line : undefined];
  const label = colorize('cyan', line ? `${file}:${line}` : file);
  const url = `${pathToFileURL(join(root, file)).href}${line ? `#${line}` : ''}`;
  // Only a task gets a terminal link (OSC 8), because Windows opens a linked `.ts` file as a video.
  return showsLinks() ? `\u001b]8;;${url}\u001b\\${label}\u001b]8;;\u001b\\` : label;
}

/** VS Code makes plain paths clickable itself. The Linux console would print a link's control characters. */
const showsLinks = (): boolean =>
  !isPlain() && process.env.TERM_PROGRAM !== 'vscode' && !['dumb', 'linux'].includes(process.env.TERM ?? '');

/** Formats the Markdown that steps use: paragraphs, lists, tables and code blocks. */
export function markdownLines(markdown: string): string[] {
  const parts = markdown.replaceAll(/^<!--.*-->$/gm, '').split(/^```.*$/m);
  const blocks = parts.flatMap((part, index) =>
    index % 2 === 1 ? [codeLines(part)] : part.split(/\n\n+/).map(paragraphLines),
  );
  return blocks.filter((lines) => lines.length > 0).flatMap((lines, index) => (index > 0 ? ['', ...lines] : lines));
}

const codeLines = (code: string): string[] =>
  code
    .trim()
    .replaceAll('npx weekend', weekendCommand())
    .split('\n')
    .map((line) => colorize('cyan', `    ${line}`));

function paragraphLines(paragraph: string): string[] {
  const text = removeMarkup(paragraph.trim());
  if (text === '') return [];
  return text.startsWith('|') ? tableLines(text) : proseLines(text);
}

const removeMarkup = (text: string): string =>
  text
    .replace(/\[(.*)\]\(.*break-raft\.md#.*\)$/, (_, title: string) =>
      t('step-puzzle', { title, command: weekendCommand() }),
    )
    .replace(/\[([^\]]*)\]\([./]*(docs\/book\/\w+\/typescript\.md)\)/, '$1 ($2)')
    .replaceAll(/(`[^`]*`)|\[([^\]]*)\]\([^)]*\)|\*/g, (_, code?: string, label?: string) => code ?? label ?? '');

const proseLines = (text: string): string[] =>
  text.split(/\n(?=- |\d\. )/).flatMap((item) => {
    const marker = /^(- |\d\. )?/.exec(item)?.[0] ?? '';
    return wrapText(item.slice(marker.length), `  ${marker}`);
  });

/** Formats each row as an item of a list, because columns of sentences do not fit into a terminal. */
function tableLines(table: string): string[] {
  const [headings = [], , ...rows] = table.split('\n').map((row) => row.slice(1, -1).trim().split(' | '));
  return rows.flatMap((cells) =>
    cells.flatMap((cell, i) => (i === 0 ? wrapText(cell, '  - ') : wrapText(`${headings[i]}: ${cell}`, '    '))),
  );
}
