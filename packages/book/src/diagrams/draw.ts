/**
 * Converts a ```mermaid block to an SVG when the book is built. So the page needs no script, and the diagram uses the page's
 * colours.
 */
import { createHash } from 'node:crypto';
import { renderMermaidSVG } from 'beautiful-mermaid';
import { gantt } from './gantt.ts';

export function draw(code: string, spacing: { layerSpacing?: number } = {}): string {
  const source = code.trim();
  return source.startsWith('gantt')
    ? gantt(source)
    : withoutStyle(renderMermaidSVG(source, { ...looks, ...spacing }), source);
}

/** The colours are CSS variables, which the styles of the site and of the slides define. */
const looks = {
  bg: 'var(--diagram-background)',
  fg: 'var(--diagram-text)',
  accent: 'var(--diagram-accent)',
  transparent: true,
  padding: 12,
  nodeSpacing: 28,
  layerSpacing: 48,
};

/**
 * Removes the styles from an SVG, because they would load a font from another server. `drawn.css` contains the styles of all
 * diagrams. Adds a prefix to the ids and class names, because the page uses names like `node` too.
 */
function withoutStyle(svg: string, source: string): string {
  const diagramId = createHash('sha256').update(source).digest('hex').slice(0, 8);
  return svg
    .replace(/<style>.*?<\/style>\s*/s, '')
    .replaceAll(/ class="([^"]+)"/g, (_, names: string) => ` class="${names.replaceAll(/\S+/g, 'drawn-$&')}"`)
    .replace(/ style="[^"]*"/, ' class="drawn"')
    .replaceAll(/ id="([^"]+)"/g, ` id="${diagramId}-$1"`)
    .replaceAll('url(#', `url(#${diagramId}-`)
    .replaceAll(/\n\s*/g, '\n');
}
