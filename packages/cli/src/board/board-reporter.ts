/** Reports each change of the student's progress to the board, and repeats the report until the board has it. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import type { Stage } from '@weekend/workshop/stages';
import { progressChanges } from '@weekend/workshop/workspace/changes';

/** The time after which `watch` and the workbench repeat a report that the board has not accepted. */
const resendMs = 10_000;

export class BoardReporter {
  /** The stage that the student has asked for. The board shows it even before their first edit. */
  opened: Stage | undefined;
  /** Why the board does not have the latest report that has ended. */
  warning: string | undefined;
  #timer: NodeJS.Timeout | undefined;
  #latest: Promise<void> | undefined;

  /** `file` stores the membership. */
  report(file = join(root, '.weekend', 'membership.json')): void {
    clearTimeout(this.#timer);
    // The module takes long to load, and most students have joined no board.
    const sent: Promise<void> = Promise.resolve(
      existsSync(file) ? import('@weekend/progress-board/commands/report-progress') : undefined,
    )
      .then((loaded) => (this.#latest === sent ? loaded?.reportProgress(this.opened, file) : undefined))
      .catch((error: Error) => error.message)
      .then((warning): void => {
        if (this.#latest !== sent) return;
        this.warning = warning;
        if (warning) this.#timer = setTimeout(() => this.report(file), resendMs).unref();
      });
    this.#latest = sent;
  }

  /** Reports unless this process has done so. The files can have changed, although the record has not. */
  reportOnce(): void {
    if (!this.#latest) this.report();
  }

  /** Waits for the latest report, and prints its warning. */
  async finish(): Promise<void> {
    await this.#latest;
    if (this.warning) process.stderr.write(`${this.warning}\n`);
  }
}

export const board: BoardReporter = new BoardReporter();
progressChanges.on('change', () => board.report());
