/** Estimates how long grading still takes, from the average time of the finished files. */
import { t } from '@weekend/messages/t';

export class RemainingTime {
  readonly #count: number;
  readonly #startMs: number;
  #finished = 0;

  constructor(count: number, startMs: number) {
    this.#count = count;
    this.#startMs = startMs;
  }

  /** Counts a finished file. Returns the end of its progress line. */
  finishOne(nowMs: number): string {
    this.#finished += 1;
    const ms = ((nowMs - this.#startMs) / this.#finished) * (this.#count - this.#finished);
    return ms === 0 ? '' : ` · ${t('class-remaining', { minutes: Math.ceil(ms / 60_000) })}`;
  }
}
