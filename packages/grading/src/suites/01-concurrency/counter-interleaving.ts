/**
 * A counter in shared memory that another thread changes at chosen moments: just before or just after an access. So a lost update is
 * found in every run.
 */
import type { Access, CounterObserver } from '@weekend/concurrency/watched-counter';
import { event } from './check.ts';
import type { InterleavingResult } from './thread-jobs.ts';

const longestStory = 40;
const longestKey = 30;

export class CounterInterleaving implements CounterObserver {
  readonly #interruptions: Set<number>;
  readonly #story: string[] = [];
  #moments = 0;
  #added = 0;
  #atomics = 0;
  #value = 0;
  #unseen = false;
  /** Whether the other thread has changed the counter since the student's code last read it. */
  #isStale = false;
  #deciding = -1;

  /**
   * `interruptions`: the moments at which the other thread adds 1. Each access has two possible moments: just before and just after
   * it.
   */
  constructor(interruptions: readonly number[]) {
    this.#interruptions = new Set(interruptions);
  }

  before(seen: number): number {
    this.#compare(seen);
    this.#interrupt();
    return this.#value;
  }

  after(access: Access, key: string, left: number, expected?: number): number {
    if (access === 'Atomics') this.#atomics += 1;
    const [name, before] = [key.slice(0, longestKey), this.#value];
    this.#value = left | 0;
    const isRead = access === 'reads' || name === 'load';
    if (this.#isStale && !isRead && name !== 'add') this.#deciding = this.#story.length;
    this.#isStale = false;
    this.#record(describeAccess(access, name, before, this.#value, expected));
    this.#interrupt();
    return this.#value;
  }

  /** `seen`: the content of the memory at the end. */
  result(seen: number): InterleavingResult {
    this.#compare(seen);
    const counts = { value: this.#value, added: this.#added, atomics: this.#atomics };
    return { ...counts, unseen: this.#unseen, story: this.#story, deciding: this.#deciding };
  }

  #interrupt(): void {
    this.#moments += 1;
    if (!this.#interruptions.has(this.#moments - 1)) return;
    this.#value = (this.#value + 1) | 0;
    this.#added += 1;
    this.#isStale = true;
    this.#record(event('other-thread-adds', { value: this.#value }));
  }

  /** Notices if the student's code has changed the memory through another array. */
  #compare(seen: number): void {
    this.#unseen ||= seen !== this.#value;
  }

  #record(line: string): void {
    if (this.#story.length < longestStory) this.#story.push(line);
  }
}

function describeAccess(access: Access, key: string, before: number, value: number, expected?: number): string {
  if (key === '0') return event(access === 'reads' ? 'counter-read' : 'counter-written', { value });
  const name = access === 'Atomics' ? `Atomics.${key}` : `counter.${key}`;
  if (name === 'Atomics.load') return event('counter-loaded', { value });
  if (value !== before) return event('counter-changed', { name, before, value });
  if (key !== 'compareExchange') return event('counter-unchanged', { name, value });
  return event(expected === before ? 'exchange-stores-same' : 'exchange-fails', { value });
}
