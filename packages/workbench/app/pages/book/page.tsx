/** The page of the book: chapters, a search, and code examples that run in the page. */
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { language, words } from '../../messages/words.ts';
import { route, useCompleteAddress } from '../../router.ts';
import { Alert } from '../parts/alert.tsx';
import '../parts/parts.css';
import './book.css';
import { makeRunnable } from './pieces.ts';
import { keepReadingPosition } from './reading-position.ts';
import { book, chapter, found, missingMentorPage, openBook, query, section, trouble } from './state.ts';

export const Book = () => {
  const reader = language.value;
  useCompleteAddress('book', chapter.value?.id);
  useEffect(() => void openBook(reader), [reader]);
  // This page stays mounted while the next one loads, and the address then names no chapter.
  if (route.value.page !== 'book') return null;
  return (
    <div class="two-columns book">
      <nav class="beside" aria-label={words.value.book.chapters}>
        <Search />
        {query.value.trim() ? <Found /> : <Chapters />}
      </nav>
      <div class="column">
        {trouble.value && <Alert text={trouble.value} />}
        {missingMentorPage.value && (
          <p class="notice" role="status">
            {words.value.book.mentorPage(missingMentorPage.value)}
          </p>
        )}
        {chapter.value ? <Text /> : <p class="quiet loading">{words.value.book.opening}</p>}
      </div>
    </div>
  );
};

const Search = () => (
  <search>
    <form onSubmit={openFirstResult}>
      <label class="visually-hidden" for="book-search">
        {words.value.book.search}
      </label>
      <input
        id="book-search"
        type="search"
        placeholder={words.value.book.search}
        value={query.value}
        onInput={(event) => {
          query.value = event.currentTarget.value;
        }}
      />
    </form>
  </search>
);

function openFirstResult(event: Event): void {
  event.preventDefault();
  const [first] = found.value;
  if (first) location.hash = `#/book/${first.id}`;
}

const Found = () => (
  <>
    <p class="quiet" role="status">
      {found.value.length === 0 ? words.value.book.nothing : words.value.book.found(found.value.length)}
    </p>
    <ul class="found bare-list">
      {found.value.map(({ id, title, chapter: name, excerpt }) => (
        <li key={id}>
          <a href={`#/book/${id}`}>
            <strong>{title}</strong>
            <span class="quiet">{name}</span>
            <span>{excerpt.map((part, i) => (i % 2 === 1 ? <mark key={i}>{part}</mark> : part))}</span>
          </a>
        </li>
      ))}
    </ul>
  </>
);

/** The list of chapters: beside the text if there is room, otherwise behind a button above it. */
const Chapters = () => (
  <details class="chapters" open={matchMedia('(min-width: 52rem)').matches}>
    <summary>{words.value.book.chapters}</summary>
    <ChapterList />
  </details>
);

const ChapterList = () => (
  <ul class="chapter-list bare-list">
    {book.value?.chapters.map(({ id, title, sections }) => (
      <li key={id}>
        <a href={`#/book/${id}`} aria-current={chapter.value?.id === id ? 'page' : undefined}>
          {title}
        </a>
        {chapter.value?.id === id && (
          <ul>
            {sections
              .filter((each) => each.id !== '')
              .map((each) => (
                <li key={each.id}>
                  <a
                    href={`#/book/${id}/${each.id}`}
                    aria-current={section.value === `${id}/${each.id}` ? 'true' : undefined}
                  >
                    {each.title}
                  </a>
                </li>
              ))}
          </ul>
        )}
      </li>
    ))}
  </ul>
);

/** The open chapter. `changeLinks` receives its HTML. */
export const ChapterText = ({ changeLinks = (html) => html }: { changeLinks?: (html: string) => string }) => {
  const place = useRef<HTMLElement>(null);
  const shown = chapter.value;
  const heading = section.value;
  // Each visit loads the book again. The effects depend on the text, so that an unchanged chapter keeps its buttons and its position.
  const html = changeLinks(shown?.html ?? '');
  useLayoutEffect(() => {
    if (place.current) return makeRunnable(place.current);
  }, [html]);
  useLayoutEffect(() => {
    if (place.current) return keepReadingPosition(place.current, heading);
  }, [html, route.value]);
  if (!shown || !book.value) return null;
  return (
    <article
      ref={place}
      key={`${book.value.language} ${shown.id}`}
      class="prose"
      lang={book.value.language}
      // This HTML is safe: the server creates it from the chapters and escapes all HTML in them.
      dangerouslySetInnerHTML={{ __html: html }}
    />
  );
};

const Text = () => {
  const all = book.value?.chapters ?? [];
  const at = all.findIndex(({ id }) => id === chapter.value?.id);
  return (
    <>
      <ChapterText />
      <nav class="row turn-page" aria-label={words.value.book.turn}>
        <Neighbour sign="←" chapter={all[at - 1]} />
        <Neighbour sign="→" chapter={all[at + 1]} />
      </nav>
    </>
  );
};

const Neighbour = ({ chapter: other, sign }: { chapter: { id: string; title: string } | undefined; sign: string }) =>
  other ? (
    <a class="button" href={`#/book/${other.id}`}>
      <span aria-hidden="true">{sign}</span> {other.title}
    </a>
  ) : (
    <span />
  );
