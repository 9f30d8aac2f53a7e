/** Draws Mermaid's gantt charts, as far as the book uses them: sections, and bars that start at a time or after another bar. */
import { labelWidth, line, text } from '../figures/chart.ts';

interface Bar {
  name: string;
  from: number;
  to: number;
}

interface Section {
  name: string;
  bars: Bar[];
}

const width = 640;
const left = 150;
const right = width - 30;
const rowHeight = 26;
const gap = 12;

export function gantt(source: string): string {
  const title = source.match(/^\s*title (.*)$/m)?.[1];
  const format = source.match(/^\s*axisFormat (.*)$/m)?.[1] ?? '%S';
  const sections = parse(source);
  const end = Math.max(...sections.flatMap(({ bars }) => bars.map(({ to }) => to)));
  const x = (time: number): number => Math.round(left + (time / end) * (right - left));
  const head = title ? 32 : 8;
  const bottom = sections.reduce((sum, { bars }) => sum + bars.length * rowHeight + gap, head);

  const sectionElements = [
    ...(title ? [text(left, 18, title, 'font-weight="600"')] : []),
    ...ticks(end).flatMap((time) => [
      line(x(time), head, x(time), bottom),
      text(x(time), bottom + 18, format.replace(/%[SM]/, String(time)), 'text-anchor="middle" class="muted"'),
    ]),
  ];
  let top = head + 4;
  for (const [index, { name, bars }] of sections.entries()) {
    sectionElements.push(text(8, top + 15, name, 'font-weight="600"'));
    for (const bar of bars) {
      sectionElements.push(drawBar(bar, top, x, index));
      top += rowHeight;
    }
    top += gap;
  }
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${bottom + 28}" width="${width}" height="${bottom + 28}" class="drawn">\n${sectionElements.join('\n')}\n</svg>`;
}

/**
 * Writes the name into the bar if there is enough space. Otherwise, writes it to the right of the bar, or to the left at the end of
 * the chart.
 */
function drawBar({ name, from, to }: Bar, top: number, x: (time: number) => number, index: number): string {
  const textWidth = labelWidth(name);
  const fits = x(to) - x(from) > textWidth;
  const bar = `<rect x="${x(from)}" y="${top}" width="${x(to) - x(from)}" height="20" rx="4" fill="var(--diagram-series-${(index % 3) + 1})" fill-opacity="0.35"/>`;
  if (fits) return bar + text((x(from) + x(to)) / 2, top + 14.5, name, 'text-anchor="middle"');
  if (x(to) + textWidth < width) return bar + text(x(to) + 6, top + 14.5, name, '');
  return bar + text(x(from) - 6, top + 14.5, name, 'text-anchor="end"');
}

/** Returns at most eight round numbers for the time axis. */
function ticks(end: number): number[] {
  const step = [1, 2, 5, 10, 15, 30].find((candidate) => end / candidate <= 7) ?? end;
  return Array.from({ length: Math.floor(end / step) + 1 }, (_each, index) => index * step);
}

function parse(source: string): Section[] {
  const sections: Section[] = [];
  const barsById = new Map<string, Bar>();
  let last = 0;
  for (const line of source.split('\n').map((text) => text.trim())) {
    const section = line.match(/^section (.*)$/)?.[1];
    if (section) sections.push({ name: section, bars: [] });
    const [, name = '', data = ''] = line.match(/^(.+?)\s*:\s*(.+)$/) ?? [];
    if (data === '') continue;
    const fields = data.split(',').map((word) => word.trim());
    const duration = Number(fields.pop()?.replace(/[sm]$/, ''));
    const start = fields.find((word) => /^\d+$|^after /.test(word));
    const from = start === undefined ? last : (barsById.get(start.replace('after ', ''))?.to ?? Number(start));
    last = from + duration;
    if (Number.isNaN(last))
      throw new Error(`Cannot draw the gantt line "${line}". Expected "name : 00, 3s" or "name : after id, 3s"`);
    const bar = { name, from, to: last };
    const id = fields.find((word) => word !== start);
    if (id) barsById.set(id, bar);
    sections.at(-1)?.bars.push(bar);
  }
  return sections;
}
