/** Observes what the handlers use besides their state: `world.now`, the console, and the clocks, timers and random numbers of JavaScript. */
import { ContractViolation, type Protocol, type Shape, type World } from '@weekend/protocol';
import { isRecording, recordCalls, recordOutput } from '@weekend/protocol/execution';

type Replacement = [owner: object, key: string, value: unknown];

const clockAdvice = 'Use `world.now`';
const randomAdvice = 'For random values, use `world.choose`, or the range of `world.setTimer`';
/** Differs from time 0 in each part, because a handler may use only the seconds or the day. */
const lateTime = Date.UTC(2101, 1, 2, 1, 1, 1, 1);

export class HandlerMonitor {
  readsClock = false;
  /** The clocks and random numbers of JavaScript that a handler has used, each with advice. */
  readonly usedGlobals = new Map<string, string>();
  #isInHandler = false;
  #handlerCalls = 0;
  #readsInCall = 0;
  readonly #clockTrap: ProxyHandler<World<Shape>> = {
    get: (world, key: keyof World<Shape>) => {
      if (key === 'now') this.readsClock = true;
      // Only `choose` uses a private field, which a proxy does not have.
      return key === 'choose' ? world.choose.bind(world) : world[key];
    },
  };

  /** Returns a protocol whose handlers are observed. */
  watch(protocol: Protocol<Shape>): Protocol<Shape> {
    // `recordCalls` would not find the methods of a class.
    const plain: Protocol<Shape> = {
      start: (me, peers, saved, world) => protocol.start(me, peers, saved, world),
      onMessage: (state, from, message, world) => protocol.onMessage(state, from, message, world),
      onTimer: (state, timer, world) => protocol.onTimer(state, timer, world),
    };
    const recorded = recordCalls(plain);
    const current = (): Protocol<Shape> => (isRecording() ? recorded : protocol);
    return {
      ...(protocol.dynamicMembers && { dynamicMembers: true }),
      start: (me, peers, saved, world) => this.#call(world, (watched) => current().start(me, peers, saved, watched)),
      onMessage: (state, from, message, world) =>
        this.#call(world, (watched) => current().onMessage(state, from, message, watched)),
      onTimer: (state, timer, world) => this.#call(world, (watched) => current().onTimer(state, timer, watched)),
    };
  }

  /** Replaces some globals while `check` runs. Outside a handler, they work as usual. */
  withReplacedGlobals<Result>(check: () => Result): Result {
    const replacements = this.#createReplacements();
    const originals = replacements.map(([owner, key]): Replacement => [owner, key, Reflect.get(owner, key)]);
    for (const replacement of replacements) Reflect.set(...replacement);
    try {
      return check();
    } finally {
      for (const original of originals) Reflect.set(...original);
    }
  }

  #call<Result>(world: World<Shape>, handler: (world: World<Shape>) => Result): Result {
    this.#isInHandler = true;
    this.#handlerCalls++;
    this.#readsInCall = 0;
    try {
      return handler(this.readsClock ? world : new Proxy(world, this.#clockTrap));
    } finally {
      this.#isInHandler = false;
    }
  }

  /**
   * The search calls each handler twice in a row, and the two calls get very different times and random numbers. So a handler
   * fails if its result depends on them, but it may print the time. Later reads in one call differ, so that a loop ends.
   */
  #createReplacements(): Replacement[] {
    const { random } = Math;
    const isEvenCall = (): boolean => this.#handlerCalls % 2 === 0;
    const readTime = (name: string): number => {
      this.usedGlobals.set(name, clockAdvice);
      return (isEvenCall() ? 0 : lateTime) + this.#readsInCall++;
    };
    const readRandom = (): number => {
      this.usedGlobals.set('Math.random', randomAdvice);
      if (this.#readsInCall++ > 0) return random();
      return isEvenCall() ? 0 : 1 - Number.EPSILON;
    };
    const date = new Proxy(Date, {
      construct: (real, args, target) =>
        Reflect.construct(real, this.#isInHandler && args.length === 0 ? [readTime('new Date()')] : args, target),
    });
    const printers = ['log', 'info', 'warn', 'error', 'debug', 'table', 'dir', 'trace'];
    const Now = Object(globalThis).Temporal?.Now ?? {};
    const clocks = Object.getOwnPropertyNames(Now).filter((name) => name !== 'timeZoneId');
    return [
      ...clocks.map((name) => {
        const read = Now[name];
        return this.#inHandlers(Now, name, (args) => read(...args).add({ milliseconds: readTime('Temporal.Now') }));
      }),
      [globalThis, 'Date', date],
      this.#inHandlers(Date, 'now', () => readTime('Date.now')),
      this.#inHandlers(Reflect.get(globalThis, 'performance'), 'now', () => readTime('performance.now')),
      this.#inHandlers(Math, 'random', readRandom),
      ...['setTimeout', 'setInterval', 'setImmediate'].map((name) =>
        this.#inHandlers(globalThis, name, () => refuseTimer(name)),
      ),
      ...printers.map((name) => this.#inHandlers(console, name, print)),
    ];
  }

  #inHandlers(owner: object, key: string, replacement: (args: unknown[]) => unknown): Replacement {
    const original = Reflect.get(owner, key);
    return [owner, key, (...args: unknown[]) => (this.#isInHandler ? replacement(args) : original.apply(owner, args))];
  }
}

function refuseTimer(name: string): never {
  throw new ContractViolation(`a handler cannot use ${name} (use world.setTimer)`);
}

/** Only the failing run is recorded. */
function print(args: unknown[]): void {
  if (isRecording()) recordOutput(args.map(formatValue).join(' '));
}

function formatValue(value: unknown): string {
  if (typeof value !== 'object' || value instanceof Error) return String(value);
  try {
    return JSON.stringify(value instanceof Set || value instanceof Map ? [...value] : value);
  } catch {
    return String(value);
  }
}
