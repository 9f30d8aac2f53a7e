/** Checks that every diagram of the book is complete and uses the colours of the page. */
import { describe, expect, test } from 'vitest';
import { pages, readPage } from '../pages.ts';
import { draw } from './draw.ts';
import { drawForPage, readableWidth, sizeOf } from './fit.ts';

const diagrams = pages().flatMap((page) =>
  [...readPage(page).matchAll(/^```mermaid\n(.*?)^```$/gms)].map(([, code = ''], index) => ({
    name: `${page.source}, number ${index + 1}`,
    code,
  })),
);

describe.each(diagrams)('$name', ({ code }) => {
  const svg = draw(code);
  const onPage = drawForPage(code);

  // The renderer silently skips syntax that it does not support, for example a note before the first message.
  test('shows every word of its source', () => {
    for (const each of [svg, onPage])
      expect(labelsOf(code).filter((label) => !plain(visibleTextOf(each)).includes(plain(label)))).toEqual([]);
  });

  test('does not scroll in the 455 pixels beside the editor', { tags: ['house-rules'] }, () => {
    expect(readableWidth(onPage)).toBeLessThanOrEqual(455);
  });

  test('loads nothing, and has no colour of its own', { tags: ['house-rules'] }, () => {
    expect(svg).not.toMatch(/@import|https?:\/\/(?!www\.w3\.org)/);
    expect(svg).not.toMatch(/(fill|stroke)="#/);
  });
});

test.each(['flowchart LR', 'stateDiagram-v2\n direction LR'])('only a long %j runs downwards on a page', (head) => {
  const chain = (length: number): string =>
    [head, ...Array.from({ length }, (_, i) => ` state${i} --> state${i + 1}`)].join('\n');
  expect(drawForPage(chain(2))).toBe(draw(chain(2)));
  const [width, height] = sizeOf(drawForPage(chain(8)));
  expect(height).toBeGreaterThan(width);
});

test.each([
  ['<text font-size="16"/><text font-size="20"/>', 400],
  ['<rect/>', 0],
])('the smallest label decides how narrow a drawing may be: %s', (content, width) => {
  expect(readableWidth(`<svg viewBox="0 0 800 100">${content}</svg>`)).toBe(width);
});

test('has unique class names, because a page may have styles for `node` and `edge`', () => {
  const names = [...draw('flowchart LR\n a[one] --> b[two]').matchAll(/ class="([^"]+)"/g)].flatMap(
    ([, classAttribute = '']) => classAttribute.split(' '),
  );
  expect(names.length).toBeGreaterThan(2);
  expect(names.filter((name) => !name.startsWith('drawn'))).toEqual([]);
});

test('an unsupported line is an error instead of being left out', () => {
  expect(() => draw('gantt\n section a\n b : soon, later')).toThrow('Cannot draw the gantt line "b : soon, later"');
});

/** Returns the texts of a diagram: in brackets, on arrows, in notes, and before the colons of a gantt chart. */
function labelsOf(code: string): string[] {
  const lines = code.split('\n').slice(1);
  if (code.startsWith('gantt'))
    return lines.flatMap(
      (line) => line.match(/^\s*(?:section |title )(.*)$/)?.[1] ?? line.match(/^\s*(.+?) :/)?.[1] ?? [],
    );
  return lines.flatMap((line) => [
    ...[...line.matchAll(/\w[[({]+"?(.*?)"?[\])}]+/g)].map(([, label = '']) => label),
    ...[...line.matchAll(/(?:--|-\.) (.*?) (?:-->|\.->)/g)].map(([, label = '']) => label),
    ...(line.match(/(?:>>\w+|Note over [^:]+| --> [^:]+): (.*)$/)?.slice(1) ?? []),
  ]);
}

const visibleTextOf = (svg: string): string =>
  [...svg.matchAll(/<(?:text|tspan)[^>]*>([^<]*)(?=<)/g)].map(([, text]) => text).join(' ');

const plain = (text: string): string => text.replaceAll(/<br\/?>|&#?\w+;|[^\p{L}\p{N}]/gu, ' ').replaceAll(/\s+/g, '');
