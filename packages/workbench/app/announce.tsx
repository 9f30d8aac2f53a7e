/** Announces events to screen readers. */
import { signal } from '@preact/signals';
import { isConnected } from './pages/server.ts';

const said = signal('');

// A screen reader can read the last sentence again. Without the workbench, its result may belong to earlier files.
isConnected.subscribe((isOpen) => {
  if (!isOpen) said.value = '';
});

/** Announces a sentence. Sentences that arrive within 120 ms are combined, and a repeated sentence is announced again. */
export function announce(sentence: string): void {
  waiting.push(sentence);
  if (waiting.length === 1)
    setTimeout(() => {
      const text = waiting.splice(0).slice(-4).join(' ');
      said.value = text === said.value ? `${text} ` : text;
    }, 120);
}

const waiting: string[] = [];

export const LiveRegion = () => (
  <div class="visually-hidden" role="status" aria-live="polite" aria-atomic="true">
    {said}
  </div>
);
