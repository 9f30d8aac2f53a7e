/**
 * Makes a double click, or an Enter key that is held down, press a button or a link only once. The first press has already
 * started the action, and another button may now be in its place. Counters and step buttons opt out with `data-repeats`,
 * and the editor's search also repeats.
 */
export function ignoreRepeatedPress(event: MouseEvent | KeyboardEvent): void {
  const isRepeated = event instanceof KeyboardEvent ? event.repeat && event.key === 'Enter' : event.detail > 1;
  const control = event.target instanceof Element && event.target.closest('button, a');
  if (!isRepeated || !control || control.closest('[data-repeats], .cm-search')) return;
  event.preventDefault();
  event.stopPropagation();
}
