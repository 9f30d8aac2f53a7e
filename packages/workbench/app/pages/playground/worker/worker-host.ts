/** The page's side of the worker. Ends a worker that does not respond, because a student's code may contain an endless loop. */
import type { Answer, Command, FromWorker, ToWorker, Upcoming } from './messages.ts';

/** The time in milliseconds after which a busy worker without a response counts as blocked. */
const patience = 2000;

/** The interval in milliseconds at which the page checks whether the worker responds. */
const round = 250;

/** Student code did not return: after event `index`, during `what`. */
export interface WorkerTimeout {
  index: number;
  what: Upcoming;
  /** The key of the module that did not finish loading, as `keyOf` returns it. Missing if no module was loading. */
  loading?: string;
}

export class WorkerHost {
  readonly #onHung: (hung: WorkerTimeout) => void;
  readonly #asked = new Map<number, (answer: Answer | undefined) => void>();
  #worker: Worker | undefined;
  #watch: ReturnType<typeof setInterval> | undefined;
  #asks = 0;
  /**
   * Whether the worker has sent a message. Before the first one, the browser is still starting it, and no student code is
   * running.
   */
  #awake = false;
  #lastSign = 0;
  #silentRounds = 0;
  #about: WorkerTimeout = { index: 0, what: { kind: 'load' } };

  constructor(onHung: (hung: WorkerTimeout) => void) {
    this.#onHung = onHung;
  }

  /** Starts the worker before the first command. */
  warmUp(): void {
    this.#worker ??= this.#start();
  }

  /** Resolves with undefined if the worker is ended before it responds. */
  ask(command: Command): Promise<Answer | undefined> {
    const worker = (this.#worker ??= this.#start());
    const id = ++this.#asks;
    if (this.#asked.size === 0) this.#sign();
    const answer = new Promise<Answer | undefined>((resolve) => this.#asked.set(id, resolve));
    const message: ToWorker = { id, command };
    worker.postMessage(message);
    return answer;
  }

  close(): void {
    clearInterval(this.#watch);
    this.#worker?.terminate();
    this.#worker = undefined;
    for (const resolve of this.#asked.values()) resolve(undefined);
    this.#asked.clear();
  }

  #start(): Worker {
    this.#awake = false;
    const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module', name: 'run' });
    worker.addEventListener('message', ({ data }: MessageEvent<FromWorker>) => this.#hear(data));
    this.#watch = setInterval(() => this.#look(), round);
    return worker;
  }

  #hear(message: FromWorker): void {
    this.#awake = true;
    this.#sign();
    if (message.kind === 'about') this.#about = message;
    if (message.kind !== 'answer') return;
    this.#asked.get(message.to)?.(message.answer);
    this.#asked.delete(message.to);
  }

  #sign(): void {
    this.#lastSign = performance.now();
    this.#silentRounds = 0;
  }

  /**
   * Ends the worker if it does not respond. Waits for several checks, because messages can be delayed if the page itself was
   * busy.
   */
  #look(): void {
    if (!this.#awake || this.#asked.size === 0 || performance.now() - this.#lastSign < patience) return;
    if (++this.#silentRounds < 3) return;
    const hung = this.#about;
    this.close();
    this.#onHung(hung);
  }
}
