/** Runs the search of `weekend why` for the key w. */
import { t } from '@weekend/messages/t';
import { colorize, wrapText } from '@weekend/workshop/terminal/text';
import type { Round } from './round.ts';

/** Receives the lines to show in place of the result, or undefined to show the result again. */
type ShowLines = (lines: readonly string[] | undefined) => void;

export class WhySearch {
  readonly #show: ShowLines;
  /** Set while the search runs, and while its report is shown. */
  #open: AbortController | undefined;

  constructor(show: ShowLines) {
    this.#show = show;
  }

  /** Starts the search as soon as the round is graded. Closes a search that is open. */
  toggle(graded: Promise<Round>): void {
    if (this.#open) this.close();
    else this.#start(graded);
  }

  #start(graded: Promise<Round>): void {
    this.#open = new AbortController();
    const { signal } = this.#open;
    this.#show([colorize('dim', t('watch-why-searching'))]);
    void graded
      .then((round) => explainRound(round, signal))
      .catch((error: Error) => wrapText(error.message))
      .then((lines) => signal.aborted || this.#show(lines));
  }

  /** Stops the search, and hides its report. */
  close(): void {
    if (!this.#open) return;
    this.#open.abort();
    this.#open = undefined;
    this.#show(undefined);
  }
}

async function explainRound({ stage, file, grade }: Round, signal: AbortSignal): Promise<string[]> {
  if (!grade || grade.problem) return wrapText(t('watch-why-not-graded'));
  const { explainGrade } = await import('../why/explain-grade.ts');
  signal.throwIfAborted();
  return (await explainGrade(stage, file, grade, signal)).lines;
}
