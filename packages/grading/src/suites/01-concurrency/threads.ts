/** Starts real threads that have loaded the submission. */
import type { Worker } from 'node:worker_threads';
import { StageError } from '../../stage-errors.ts';
import type { TestEnvironment } from '../../suite.ts';
import { failure } from './check.ts';
import type { Job, JobRunner, SerializedError, Start, ThreadResponse } from './thread-jobs.ts';

// A browser has no such threads, and passes `instead`.
const workerThreads = globalThis.process?.getBuiltinModule('node:worker_threads');

// A thread with its own flags does not inherit the permissions of its process.
const permissionFlags: readonly string[] =
  globalThis.process?.execArgv.filter((flag) => /^--(permission|allow-)/.test(flag)) ?? [];

// The file that each thread runs. Its URL is created now, because `URL` is removed before the student's code loads.
const entry = new URL('./thread.ts', import.meta.url);

/** Starts `count` threads for `act`, and always ends them afterwards. */
export async function withThreads(
  environment: TestEnvironment,
  count: number,
  act: (threads: readonly JobRunner[]) => Promise<void>,
) {
  const { instead } = environment;
  if (instead) return act(Array.from({ length: count }, () => instead));
  if (!environment.submission)
    throw new Error('Cannot start a thread: the test environment has no submission. Expected: the URL of its file');
  const threads = Array.from({ length: count }, () => new Thread(environment));
  try {
    await Promise.all(threads.map(({ ready }) => ready));
    await act(threads);
  } finally {
    await Promise.all(threads.map((thread) => thread.end()));
  }
}

class Thread implements JobRunner {
  readonly ready: Promise<unknown>;
  readonly #worker: Worker;
  #isReady = false;
  /** The error that ended the thread. */
  #gone: Error | undefined;
  /** The callbacks for the next message of the thread. */
  #waiting = { done: (_value: unknown) => {}, failed: (_error: Error) => {} };

  constructor({ submission, preloads }: TestEnvironment) {
    const start: Start = { submission, preloads };
    this.#worker = new workerThreads.Worker(entry, {
      workerData: start,
      execArgv: ['--no-warnings', ...permissionFlags],
      resourceLimits: { maxOldGenerationSizeMb: 128 },
    });
    this.#worker.on('message', (report: ThreadResponse) => this.#hear(report));
    this.#worker.on('error', (error: Error) => this.#end(this.#isReady ? new StageError(error) : error));
    this.#worker.on('exit', () => this.#end(this.#isReady ? failure('thread-ended') : new Error(neverStarted)));
    this.ready = this.#next();
  }

  do(job: Job): Promise<unknown> {
    if (this.#gone) return Promise.reject(this.#gone);
    this.#worker.postMessage(job);
    return this.#next();
  }

  end(): Promise<unknown> {
    return this.#worker.terminate();
  }

  #hear(report: ThreadResponse): void {
    switch (report.kind) {
      case 'ready':
        this.#isReady = true;
        this.#waiting.done(undefined);
        break;
      case 'done':
        this.#waiting.done(report.value);
        break;

      case 'threw':
        this.#waiting.failed(new StageError(revived(report.error)));
        break;
      default:
        report satisfies never;
    }
  }

  #end(why: Error): void {
    this.#gone ??= why;
    this.#waiting.failed(this.#gone);
  }

  #next(): Promise<unknown> {
    return new Promise((done, failed) => {
      this.#waiting = { done, failed };
    });
  }
}

const neverStarted = 'Cannot start a thread: it ended before it had loaded the submission';

const revived = ({ name, message, stack }: SerializedError): Error =>
  Object.assign(new Error(message), { name, stack });
