/** Shows a failing run in a terminal, one call at a time. `replay --steps` and `watch` both use this view. */
import { t } from '@weekend/messages/t';
import { findReportedCall } from '@weekend/runner/debug/fetch-calls';
import { colorize, truncate, wrapText } from '@weekend/system/terminal/text';
import type { Failure } from '@weekend/workshop/grade';
import type { Stage } from '@weekend/workshop/stages';
import { splitPages } from '../watch/fit-window.ts';
import { type Key, onKeys } from '../watch/keys.ts';
import { openScreen } from '../watch/screen.ts';
import { callLines, type Frame, framesOf, missingCallLines } from './call-lines.ts';

export class StepViewer {
  readonly #failure: Failure;
  readonly #frames: readonly Frame[];
  readonly #closeKey: string;
  #index: number;
  #page = 0;
  #pageCount = 1;
  #showsAllRuns = false;

  /** Starts at the report's call. `closeKey` names the key with which the caller closes the view. */
  constructor(stage: Stage, failure: Failure, closeKey: string) {
    this.#failure = failure;
    const sentence = [colorize('red', `✘ ${failure.rule}`), ...wrapText(failure.message)];
    this.#frames = [...framesOf(stage, failure), { event: undefined, title: [], sentence, outcome: () => [] }];
    this.#closeKey = closeKey;
    const reported = failure.calls?.[findReportedCall(failure)];
    this.#index = Math.max(0, reported ? this.#frames.findIndex(({ call }) => call === reported) : 0);
  }

  /** After the last page of a frame comes the next frame. The last one has the broken rule. */
  press(key: Key): void {
    const [frames, index] = [this.#frames, this.#index];
    if (key === 'enter' || key === 'down' || key === 'page') this.#turnPage(1);
    if (key === 'up') this.#turnPage(-1);
    if (key === 'next') this.#open(frames.findIndex(({ call }, i) => call && i > index));
    if (key === 'previous') this.#open(frames.findLastIndex(({ call }, i) => call && i < index));
    if (key === 'first') this.#open(0);
    if (key === 'last') this.#open(frames.length - 1);
    if (key === 'all') this.#showsAllRuns = !this.#showsAllRuns;
  }

  /** Returns the text of a window. The call's name and the keys are always in view. */
  render(rows: number, columns: number): string[] {
    const frame = this.#frames[this.#index];
    const heading = [...missingCallLines(this.#failure), ...(frame?.title ?? [])];
    const body = [
      ...(frame?.sentence ?? []),
      ...(frame?.call ? callLines(frame.call, this.#showsAllRuns ? undefined : 'calls-more-runs', columns) : []),
      ...(frame?.outcome() ?? []),
    ];
    const room = Math.max(1, rows - heading.length - 1);
    const pages = splitPages(body, { rows: room, columns });
    this.#pageCount = Math.max(1, pages.length);
    this.#page = Math.min(this.#page, this.#pageCount - 1);

    const page = pages[this.#page] ?? [];
    const place = { number: this.#page + 1, count: this.#pageCount };
    const keys = [
      t('calls-key-call'),
      t(place.count > 1 ? 'calls-key-page' : 'calls-key-event', place),
      this.#closeKey,
    ];
    const lines = [
      ...heading,
      ...page,
      ...Array<string>(room - page.length).fill(''),
      colorize('dim', keys.join(' · ')),
    ];
    return lines.map((line, i) => (i < heading.length || i === lines.length - 1 ? truncate(line, columns) : line));
  }

  #turnPage(direction: 1 | -1): void {
    const page = this.#page + direction;
    if (page >= 0 && page < this.#pageCount) this.#page = page;
    else this.#open(this.#index + direction);
  }

  #open(index: number): void {
    if (!this.#frames[index]) return;
    this.#index = index;
    this.#page = 0;
  }
}

/** Resolves when the student quits. */
export async function showSteps(stage: Stage, failure: Failure): Promise<void> {
  const viewer = new StepViewer(stage, failure, t('key-quit'));
  const screen = openScreen();
  const draw = (): void => screen.draw((rows, columns) => viewer.render(rows, columns));
  const { promise: quit, resolve } = Promise.withResolvers<void>();
  const stopReading = onKeys((key) => {
    if (key === 'quit' || key === 'close') return resolve();
    viewer.press(key);
    draw();
  });
  draw();
  await quit;
  stopReading();
  screen.close();
}
