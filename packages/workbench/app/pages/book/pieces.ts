/** Runs the code examples of a chapter in the page. Each runs in its own worker, which is ended after a timeout. */
import { announce } from '../../announce.tsx';
import { words } from '../../messages/words.ts';
import type { FromPiece } from './piece-worker.ts';

/** The maximum duration of an example in milliseconds. Only an endless loop takes this long. */
const patience = 10_000;

/** Returns a function that ends all running examples. */
export function makeRunnable(chapter: HTMLElement): () => void {
  const closed = new AbortController();
  for (const piece of chapter.querySelectorAll<HTMLElement>('.piece[data-code]')) {
    const button = document.createElement('button');
    button.type = 'button';
    button.className = 'small run-piece';
    button.textContent = words.peek().book.run;
    button.addEventListener('click', () => run(piece, button, closed.signal));
    piece.append(button);
  }
  return () => closed.abort();
}

function run(piece: HTMLElement, button: HTMLButtonElement, closed: AbortSignal): void {
  const output = outputOf(piece);
  output.textContent = '';
  button.disabled = true;
  const worker = new Worker(new URL('./piece-worker.ts', import.meta.url), { type: 'module' });
  const print = (text: string) => output.append(`${text}\n`);
  const stop = (): void => {
    clearTimeout(timer);
    worker.terminate();
  };
  const end = (word: string) => {
    stop();
    button.disabled = false;
    button.textContent = words.peek().book.runAgain;
    announce(`${word} ${output.textContent ?? ''}`);
  };
  const timer = setTimeout(() => {
    print(words.peek().book.notEnded(patience / 1000));
    end(words.peek().book.stopped);
  }, patience);
  closed.addEventListener('abort', stop);
  worker.addEventListener('message', ({ data }: MessageEvent<FromPiece>) => {
    if (data.kind === 'printed') print(data.text);
    else end(words.peek().book.hasRun);
  });
  worker.addEventListener('error', ({ message }) => {
    print(message || words.peek().book.notLoaded);
    end(words.peek().book.failed);
  });
  worker.postMessage(piece.dataset.code);
}

function outputOf(piece: HTMLElement): HTMLElement {
  const there = piece.querySelector<HTMLElement>('.output');
  if (there) return there;
  const output = document.createElement('pre');
  output.className = 'output';
  output.tabIndex = 0;
  output.setAttribute('aria-label', words.peek().book.printed);
  piece.append(output);
  return output;
}
