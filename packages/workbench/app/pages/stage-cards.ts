/** Holds a page's list of stages, and decides whether a result belongs to the current files. */
import { batch, computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { keepResult } from '@weekend/workshop/student/standing';
import type { OfFiles, StageCard } from '../../server/http-types.ts';
import { getJson, isConnected } from './server.ts';

/** `closed`: the page has not noticed saves since it closed. `interrupted`: the connection was lost after the cards arrived. */
type Freshness = 'fresh' | 'closed' | 'interrupted';

export class StageCards {
  readonly #loaded: Signal<readonly StageCard[]> = signal([]);
  readonly #freshness: Signal<Freshness> = signal<Freshness>('closed');
  /** Counts the requests and events that deliver cards, so that a slow response does not replace a newer one. */
  #version = 0;

  /** False from the loss of the connection until new cards arrive, because the files can change in that time. */
  readonly isConfirmed: ReadonlySignal<boolean> = computed(
    () => isConnected.value && this.#freshness.value === 'fresh',
  );

  /** Empty until the cards have loaded. Unconfirmed cards keep the student's position, but have no current result. */
  readonly all: ReadonlySignal<readonly StageCard[]> = computed(() => {
    if (this.#freshness.value === 'closed') return [];
    return this.isConfirmed.value ? this.#loaded.value : this.#loaded.value.map(keepResults);
  });

  constructor() {
    isConnected.subscribe((isOpen) => {
      if (!isOpen) this.#freshness.value = 'interrupted';
    });
  }

  /** Returns whether a result belongs to the stage's files as they are now. */
  isCurrent(stage: string, { filesHash }: OfFiles): boolean {
    const card = this.#loaded.value.find((each) => each.stage === stage);
    return this.isConfirmed.value && card?.filesHash === filesHash;
  }

  async load(beforeShowing?: (loaded: StageCard[]) => Promise<unknown>): Promise<void> {
    const version = ++this.#version;
    const loaded = await getJson<StageCard[]>('/api/stages');
    await beforeShowing?.(loaded);
    if (version === this.#version) this.show(loaded);
  }

  /** Hides the cards until they load again. Without a workbench, they cannot load, so they stay unconfirmed. */
  close(): void {
    this.#version++;
    if (isConnected.peek()) this.#freshness.value = 'closed';
  }

  show(cards: readonly StageCard[]): void {
    this.#version++;
    batch(() => {
      this.#loaded.value = cards;
      this.#freshness.value = 'fresh';
    });
  }
}

const keepResults = (card: StageCard): StageCard =>
  card.graded ? { ...card, milestones: card.milestones.map(keepResult) } : card;
