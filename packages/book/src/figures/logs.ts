/** Draws the logs of several servers before and after the leader has made them equal (§5.3, as in the paper's Figure 7). */
import type { Language } from '../languages.ts';
import { type Figure, quiet, svg, text } from './chart.ts';
import { drawEntryBox } from './cluster-symbols.ts';

const translations = {
  en: {
    before: 'before',
    after: 'after the repair',
    leader: 'leader',
    index: 'index',
    term: 'The numbers in the boxes are terms.',
  },
  ja: {
    before: '修復前',
    after: '修復後',
    leader: 'リーダー',
    index: 'インデックス',
    term: '箱の中の数字はタームです。',
  },
} satisfies Record<Language, unknown>;

const leader = [1, 1, 2, 4, 4];
const before = { n2: [1, 1, 2], n3: [1, 1, 3, 3, 3, 3] };
const after = { n2: leader, n3: leader };

export const logs: Figure = {
  name: 'logs',
  draw(language) {
    const labels = translations[language];
    return svg(700, 220, [
      ...drawLogs(90, labels.before, { [labels.leader]: leader, ...before }, labels.index),
      ...drawLogs(440, labels.after, { [labels.leader]: leader, ...after }, labels.index),
      '<path d="M352 110 L384 110 M376 104 L386 110 L376 116" fill="none" stroke="var(--diagram-accent)" stroke-width="2"/>',
      quiet(8, 206, labels.term),
    ]);
  },
};

function drawLogs(x: number, title: string, rows: Record<string, readonly number[]>, index: string): string[] {
  return [
    text(x, 22, title, 'font-weight="600"'),
    quiet(x - 10, 48, index, 'text-anchor="end"'),
    ...[1, 2, 3, 4, 5, 6].map((index) => quiet(x + (index - 1) * 40 + 18, 48, index, 'text-anchor="middle"')),
    ...Object.entries(rows).flatMap(([name, terms], row) => [
      text(x - 10, 80 + row * 44, name, 'text-anchor="end" font-weight="600"'),
      ...terms.flatMap((term, index) => drawEntry(x + index * 40, 58 + row * 44, term, leader[index])),
    ]),
  ];
}

/** Entries that the leader will remove have a dashed border, because some readers cannot distinguish the colours. */
function drawEntry(x: number, y: number, term: number, expected: number | undefined): string[] {
  return [
    drawEntryBox(x, y, { term, width: 36, conflicts: term !== expected }),
    text(x + 18, y + 22, term, 'text-anchor="middle"'),
  ];
}
