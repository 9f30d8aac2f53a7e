/** The frame of every page: the bar at the top, the page, and the announcements for screen readers. */
import { useSignal, useSignalEffect } from '@preact/signals';
import type { ComponentType, FunctionComponent } from 'preact';
import { useEffect } from 'preact/hooks';
import { LiveRegion } from './announce.tsx';
import { isSite } from './is-site.ts';
import { chooseLanguage, language, words } from './messages/words.ts';
import { Alert } from './pages/parts/alert.tsx';
import { outage, watchConnection } from './pages/server.ts';
import { linkTo, type PageName, route } from './router.ts';
import { theme, toggleTheme } from './theme.ts';

/** Loads each page when it is first opened. */
const pages: Record<PageName, () => Promise<ComponentType>> = {
  home: async () => (await import('./pages/home/page.tsx')).Home,
  finish: async () => (await import('./pages/finish/page.tsx')).Finish,
  playground: async () => (await import('./pages/playground/page.tsx')).Playground,
  grade: async () => (await import('./pages/grade/page.tsx')).Grade,
  puzzle: async () => (await import('./pages/puzzle/page.tsx')).Puzzle,
  cluster: async () => (await import('./pages/cluster/page.tsx')).Cluster,
  book: async () => (await import('./pages/book/page.tsx')).Book,
};

/** The pages in the bar at the top. */
const menu: readonly PageName[] = ['home', 'puzzle', 'playground', ...(isSite ? [] : ['cluster' as const]), 'book'];

/** The paths of the deleted reference solutions. Most pages run a solution, and their own errors do not name this cause. */
const { deleted } = document.documentElement.dataset;

export const Shell = () => (
  <>
    <button type="button" class="skip" onClick={skipToMain}>
      {words.value.shell.skip}
    </button>
    <TopBar />
    <main id="main" tabIndex={-1}>
      {deleted && <Alert text={words.value.shell.deletedSolutions(deleted)} hasCode />}
      <Page />
      <OutageNotice />
    </main>
    <LiveRegion />
  </>
);

const OutageNotice: FunctionComponent = () => {
  useEffect(watchConnection, []);
  const { shell, editor } = words.value;
  return outage.value ? (
    <p class="notice bad outage" role="alert">
      {shell[outage.value]} {route.value.page === 'grade' && editor.locked}
    </p>
  ) : null;
};

function skipToMain(): void {
  document.getElementById('main')?.focus();
}

const TopBar = () => (
  <header class="topbar">
    <a class="brand" href={linkTo('home')} aria-label="Raft Weekend">
      <Mark />
      <span>Raft Weekend</span>
    </a>
    <nav aria-label={words.value.shell.pages}>
      {menu.map((name) => (
        <a
          key={name}
          href={linkTo(name)}
          aria-current={route.value.page === name ? 'page' : undefined}
          onClick={(event) => stayInPlayground(event, name)}
        >
          {words.value.shell.titles[name]}
        </a>
      ))}
    </nav>
    <OtherLanguage />
    <button
      type="button"
      class="icon-button"
      aria-label={theme.value === 'dark' ? words.value.shell.useLight : words.value.shell.useDark}
      title={theme.value === 'dark' ? words.value.shell.light : words.value.shell.dark}
      onClick={toggleTheme}
    >
      <svg viewBox="0 0 20 20" aria-hidden="true">
        {theme.value === 'dark' ? (
          <path d="M10 3v2m0 10v2m7-7h-2M5 10H3m11.9-4.9-1.4 1.4m-7 7-1.4 1.4m0-9.8 1.4 1.4m7 7 1.4 1.4M13 10a3 3 0 1 1-6 0 3 3 0 0 1 6 0Z" />
        ) : (
          <path d="M16.5 12A7 7 0 0 1 8 3.5 7 7 0 1 0 16.5 12Z" />
        )}
      </svg>
    </button>
  </header>
);

/** Opening the playground again would pause its run, and lose the other branches. */
function stayInPlayground(event: MouseEvent, target: PageName): void {
  const opensNewTab = event.ctrlKey || event.metaKey || event.shiftKey;
  if (target === 'playground' && route.peek().page === target && !opensNewTab) event.preventDefault();
}

/** The button for the other language. Its text is in that language, for users who do not understand the current one. */
const OtherLanguage = () =>
  language.value === 'ja' ? (
    <button type="button" class="language" lang="en" aria-label="Show in English" onClick={() => chooseLanguage('en')}>
      English
    </button>
  ) : (
    <button type="button" class="language" lang="ja" aria-label="日本語で表示" onClick={() => chooseLanguage('ja')}>
      日本語
    </button>
  );

const Mark = () => (
  <svg class="mark" viewBox="0 0 32 32" aria-hidden="true">
    <path d="M16 5.5 25 10.7v10.6L16 26.5 7 21.3V10.7z" />
    <circle class="first" cx="16" cy="5.5" r="3.6" />
    <circle cx="25" cy="21.3" r="3.6" />
    <circle cx="7" cy="21.3" r="3.6" />
  </svg>
);

const Page = () => {
  const shown = useSignal<{ name: PageName; Component: ComponentType | 'not-loaded' } | undefined>(undefined);
  useSignalEffect(() => {
    const name = route.value.page;
    if (shown.peek()?.name === name) return;
    // Shows the page only if the user has not opened another one while it was loading.
    const show = (page: NonNullable<typeof shown.value>): void => {
      if (route.peek().page === name) shown.value = page;
    };
    pages[name]().then(
      (Component) => show({ name, Component }),
      () => show({ name, Component: 'not-loaded' }),
    );
  });
  useSignalEffect(() => {
    document.title = `${words.value.shell.titles[route.value.page]} · Raft Weekend`;
  });
  const page = shown.value;
  const { titles, opening, notLoaded } = words.value.shell;
  if (page === undefined) return <p class="quiet pad loading">{opening(titles[route.value.page])}</p>;
  if (page.Component === 'not-loaded') return <Alert class="pad" text={notLoaded(titles[page.name])} />;
  return <page.Component />;
};
