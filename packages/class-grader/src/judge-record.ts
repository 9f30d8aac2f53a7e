/** Collects the events of a judge for one submission, and the reason why the run ended. */
import type { RandomOptions } from '@weekend/grading';
import type { MilestoneInfo } from '@weekend/runner/isolation/events';
import type { Run, RunEnd } from '@weekend/runner/isolation/run';
import type { JudgeEvent } from './judge/events.ts';

export class JudgeRecord {
  milestones: readonly MilestoneInfo[] = [];
  readonly proofs: Run['proofs'][number][] = [];
  proving: string | undefined;
  ending: RunEnd | undefined;
  /** The sandbox ended before the judge. */
  isGone = false;
  hasStarted = false;
  onEvent = (): void => {};
  onSuite = (): unknown => undefined;
  readonly #randomOptions: RandomOptions;

  constructor(randomOptions: RandomOptions) {
    this.#randomOptions = randomOptions;
  }

  addEvent(event: JudgeEvent): void {
    this.onEvent();
    switch (event.kind) {
      case 'suite':
        this.milestones = event.milestones;
        this.onSuite();
        return;
      case 'ready':
        this.hasStarted = true;
        return;
      case 'tick':
      case 'progress':
        return;
      case 'refused':
        this.ending ??= { kind: 'refused', message: event.message, frames: event.frames };
        return;
      case 'proving':
        this.proving = event.id;
        return;
      case 'proved':
        this.proofs.push({ id: event.id, outcome: event.outcome, ms: event.ms });
        this.proving = undefined;
        return;
      case 'executed':
        for (const proof of this.proofs) if (proof.id === event.id) proof.details = event.details;
        return;
      case 'gone':
        this.isGone = true;
        return;
      case 'tampered':
        this.ending ??= { kind: 'tampered', told: event.told };
        return;
      case 'our-mistake':
        this.ending ??= { kind: 'our-mistake', told: event.told };
        return;
      case 'done':
        this.ending ??= { kind: 'done' };
        return;
      default:
        event satisfies never;
    }
  }

  run(printed: string): Run {
    const { milestones, proofs, proving } = this;
    return { milestones, randomOptions: this.#randomOptions, proofs, proving, ending: this.ending as RunEnd, printed };
  }
}
