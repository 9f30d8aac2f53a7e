/** Moves the focus to what the student does next: the open question, the main button, or else the step's column. */
import { signal } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';
import { tab } from './marks.ts';

const isRequested = signal(false);

/** Moves the focus after the page has drawn its pending changes. */
export function focusMainButton(): void {
  tab.value = 'step';
  isRequested.value = true;
}

/** Lets `focusMainButton`, Ctrl+Enter and ⌘Enter work while the calling component exists. */
export function useMainButton(): void {
  useLayoutEffect(() => {
    if (!isRequested.value) return;
    isRequested.value = false;
    const column = document.querySelector<HTMLElement>('.step-column');
    (column?.querySelector<HTMLElement>('.question.unanswered, .primary') ?? column)?.focus();
  }, [isRequested.value]);
  useLayoutEffect(() => {
    // Captures the key, because the editor would insert a line.
    addEventListener('keydown', handleKey, true);
    return () => removeEventListener('keydown', handleKey, true);
  }, []);
}

function handleKey(event: KeyboardEvent): void {
  // On a link, this key opens a new tab.
  const isTaken = event.isComposing || document.activeElement?.closest('a, dialog');
  if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey) || isTaken) return;
  event.preventDefault();
  event.stopPropagation();
  focusMainButton();
}
