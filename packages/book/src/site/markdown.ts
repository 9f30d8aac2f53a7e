/**
 * Extends VitePress: draws diagrams, includes figures in the page so that they use its colours, converts links between files to
 * links between pages, and joins the lines of Japanese paragraphs.
 */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, posix, relative } from 'node:path';
import type { MarkdownRenderer } from 'vitepress';
import { draw } from '../diagrams/draw.ts';
import { joinWrappedLines } from '../join-wrapped-lines.ts';
import { pages, taskPages } from '../pages.ts';
import { docs } from '../paths.ts';

export function configureMarkdown(markdown: MarkdownRenderer): void {
  const routes = new Map([...pages(), ...taskPages()].map(({ source, route }) => [source, route]));
  diagrams(markdown);
  figures(markdown);
  links(markdown, routes);
  joinWrappedLines(markdown);
}

function diagrams({ renderer }: MarkdownRenderer): void {
  const code = renderer.rules.fence;
  renderer.rules.fence = (tokens, index, options, env, fallbackRenderer) => {
    const token = tokens[index];
    if (token?.info.trim() === 'mermaid') return asFigure(draw(token.content));
    return code?.(tokens, index, options, env, fallbackRenderer) ?? '';
  };
}

function figures({ renderer }: MarkdownRenderer): void {
  const image = renderer.rules.image;
  renderer.rules.image = (tokens, index, options, env, fallbackRenderer) => {
    const token = tokens[index];
    const file = join(dirname(join(docs, sourceOf(env))), token?.attrGet('src') ?? '');
    if (!file.endsWith('.svg')) return image?.(tokens, index, options, env, fallbackRenderer) ?? '';
    return asFigure(readFileSync(file, 'utf8'), token?.content);
  };
}

/** Includes an SVG in the page. `v-pre` prevents VitePress from interpreting its text as a Vue template. */
const asFigure = (svg: string, caption?: string): string =>
  `<span class="diagram" v-pre${caption ? ` role="img" aria-label="${caption.replaceAll('"', '&quot;')}"` : ''}>${svg.replaceAll(/<style>.*?<\/style>/gs, '').replaceAll('\n', '')}</span>`;

function links(markdown: MarkdownRenderer, routes: ReadonlyMap<string, string>): void {
  markdown.core.ruler.push('pages', ({ tokens, env }) => {
    for (const token of tokens.flatMap(({ children }) => children ?? [])) {
      const href = token.type === 'link_open' ? token.attrGet('href') : null;
      if (href !== null && !/^([a-z]+:|#)/.test(href)) rewriteLink(token, decodeURI(href), sourceOf(env), routes);
    }
  });
}

/**
 * Converts a link between files to a link between pages. A link to a file outside the site (a stub, a folder) becomes plain text
 * with the file's name.
 */
function rewriteLink(token: Token, href: string, source: string, routes: ReadonlyMap<string, string>): void {
  const [path = '', anchor] = href.split('#');
  const target = posix.relative('/docs', posix.join('/docs', posix.dirname(source), path));
  const [currentRoute, route] = [routes.get(source), routes.get(target)];
  if (currentRoute && route) token.attrSet('href', to(currentRoute, route) + (anchor ? `#${anchor}` : ''));
  else if (existsSync(join(docs, target))) removeLink(token, posix.relative('..', target));
}

interface Token {
  attrs: [string, string][] | null;
  attrSet(name: string, value: string): void;
}

const to = (currentRoute: string, route: string): string => {
  const path = posix.relative(posix.dirname(currentRoute), route);
  return path.startsWith('.') ? path : `./${path}`;
};

function removeLink(token: Token, file: string): void {
  token.attrs = [
    ['class', 'file'],
    ['title', file.replace(/^(\.\.\/)+/, '')],
  ];
}

/** Returns the chapter's source file, relative to `docs`. VitePress sometimes provides only the path of the page on the site. */
function sourceOf(env: { path?: string; realPath?: string }): string {
  return relative(docs, env.realPath ?? env.path ?? '').replaceAll('\\', '/');
}
