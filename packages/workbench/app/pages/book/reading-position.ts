/** Keeps the reading position of each entry in the browser's history. The browser cannot, because the text arrives after the page. */
import { withStorage } from '../../preferences.ts';

/** Scrolls to the position of this entry, or else to the heading or the top. Stores later positions until the returned function is called. */
export function keepReadingPosition(article: HTMLElement, headingId: string | undefined): () => void {
  const entry: number = history.state?.entry ?? Math.random();
  history.replaceState({ ...history.state, entry }, '');
  const key = `weekend-reading:${entry}:${article.lang}`;
  const scroller = article.closest('.step-column') ?? document.documentElement;

  const stored = withStorage(() => sessionStorage.getItem(key));
  const heading = headingId ? document.getElementById(headingId) : null;
  if (stored === null && heading) heading.scrollIntoView();
  else scroller.scrollTop = Number(stored ?? 0);
  heading?.focus({ preventScroll: true });

  const store = (): void => {
    // After a link or Back, the page scrolls before this listener is removed.
    if (history.state?.entry === entry) withStorage(() => sessionStorage.setItem(key, String(scroller.scrollTop)));
  };
  addEventListener('scroll', store, true);
  return () => removeEventListener('scroll', store, true);
}
