/** Configures VitePress for the files of docs/: two languages, and a search that works without a server. */
import { posix, relative } from 'node:path';
import { type DefaultTheme, defineConfig, type UserConfig } from 'vitepress';
import { type Language, languages, siteMessages } from '../../src/languages.ts';
import { type Page, type Part, pages, taskPages } from '../../src/pages.ts';
import { root, siteFolder, siteSource } from '../../src/paths.ts';
import { configureMarkdown } from '../../src/site/markdown.ts';
import { marker } from '../../src/site/relative.ts';
import { slug } from '../../src/slug.ts';
import { tokenize } from '../../src/tokenize.ts';

const allPages = [...pages(), ...taskPages()];
const availableLanguages = languages.filter((language) => allPages.some((page) => page.language === language));

/** The icon: three connected nodes. */
const icon = `data:image/svg+xml,${encodeURIComponent('<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 16 16" fill="#2563eb"><circle cx="8" cy="3.5" r="3"/><circle cx="3.5" cy="12" r="3"/><circle cx="12.5" cy="12" r="3"/></svg>')}`;

export default defineConfig({
  srcDir: relative(siteSource, root),
  srcExclude: ['*.md', 'docs/*.md', '!(docs|exercises)/**'],
  outDir: relative(siteSource, process.env.WEEKEND_BOOK_SITE ?? siteFolder),
  rewrites: Object.fromEntries(allPages.map(({ source, route }) => [posix.join('docs', source), route])),
  base: process.env.WEEKEND_BOOK_BASE ?? marker,
  // VitePress does not check links, because a test checks every link of the built site, including anchors.
  ignoreDeadLinks: true,
  title: siteMessages.en.title,
  description: siteMessages.en.description,
  lang: 'en',
  locales: Object.fromEntries(availableLanguages.map((language) => [language, locale(language)])),
  markdown: {
    config: configureMarkdown,
    anchor: { slugify: slug },
    theme: { light: 'github-light', dark: 'github-dark' },
  },
  head: [
    ['meta', { name: 'theme-color', content: '#2563eb' }],
    ['link', { rel: 'icon', href: icon }],
  ],
  themeConfig: {
    search: { provider: 'local', options: search() },
    i18nRouting: true,
  },
  vite: { build: { chunkSizeWarningLimit: 1500 } },
} satisfies UserConfig<DefaultTheme.Config>);

function locale(language: Language) {
  const messages = siteMessages[language];
  return {
    label: messages.name,
    lang: language,
    link: `/${language}/`,
    title: messages.title,
    description: messages.description,
    themeConfig: {
      nav: [{ text: messages.slides, link: `/slides/${language}/index.html`, target: '_self' }],
      sidebar: [
        group(messages.chapters, language, ['chapter', 'appendix']),
        group(messages.tasks, language, ['task']),
        group(messages.mentor, language, ['mentor']),
      ].filter(({ items }) => items.length > 0),
      outline: { level: [2, 3] as [number, number], label: messages.onThisPage },
      docFooter: { prev: messages.previous, next: messages.next },
      darkModeSwitchLabel: messages.appearance,
      lightModeSwitchTitle: messages.appearance,
      darkModeSwitchTitle: messages.appearance,
      sidebarMenuLabel: messages.menu,
      returnToTopLabel: messages.top,
      langMenuLabel: messages.language,
      notFound: { title: messages.notFound, quote: '', linkText: messages.home, link: `/${language}/` },
    },
  };
}

function group(
  text: string,
  language: Language,
  parts: Part[],
): { text: string; items: { text: string; link: string }[] } {
  const link = ({ route }: Page) => `/${route.replace(/(index)?\.md$/, '')}`;
  const groupPages = allPages.filter((page) => page.language === language && parts.includes(page.part));
  return { text, items: groupPages.map((page) => ({ text: page.title, link: link(page) })) };
}

function search(): DefaultTheme.LocalSearchOptions {
  return {
    miniSearch: { options: { tokenize: tokenize }, searchOptions: { combineWith: 'AND', prefix: true, fuzzy: 0.1 } },
    locales: Object.fromEntries(
      availableLanguages.map((language) => {
        const messages = siteMessages[language];
        const modal = {
          displayDetails: messages.details,
          resetButtonTitle: messages.clear,
          backButtonTitle: messages.back,
          noResultsText: messages.noResults,
          footer: { selectText: messages.choose, navigateText: messages.navigate, closeText: messages.close },
        };
        return [
          language,
          { translations: { button: { buttonText: messages.search, buttonAriaLabel: messages.search }, modal } },
        ];
      }),
    ),
  };
}
