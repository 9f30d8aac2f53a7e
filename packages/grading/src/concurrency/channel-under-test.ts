/** Uses a student's channel, and checks it whenever all coroutines wait. */
import { allCoroutinesBlocked, type Channel, type Concurrency, type Received } from '@weekend/concurrency';
import { isNotWritten } from '../stage-errors.ts';
import { check, failure } from './check.ts';
import type { Coroutine, CoroutineTest } from './coroutine-test.ts';
import { shown } from './lists.ts';

interface Send {
  value: unknown;
  coroutine: Coroutine<void>;
}

export class ChannelUnderTest {
  readonly #scenario: CoroutineTest;
  readonly #capacity: number;
  readonly #channel: Channel<unknown>;
  readonly #sends: Send[] = [];
  /** The sends that were called after `close`. */
  readonly #lateSends: Send[] = [];
  readonly #receives: Coroutine<Received<unknown>>[] = [];
  #isClosed = false;

  constructor(scenario: CoroutineTest, stage: Concurrency, capacity: number) {
    this.#scenario = scenario;
    this.#capacity = capacity;
    scenario.record(`channel(${capacity})`);
    this.#channel = newChannel(scenario, stage, capacity);
  }

  send(value: unknown): void {
    const name = `send(${shown(value)})`;
    this.#scenario.record(name);
    const coroutine = this.#scenario.start(name, () => this.#channel.send(value));
    (this.#isClosed ? this.#lateSends : this.#sends).push({ value, coroutine });
  }

  sendNext(): void {
    this.send(`value ${this.#sends.length + this.#lateSends.length + 1}`);
  }

  receive(): void {
    const name = `receive() #${this.#receives.length + 1}`;
    this.#scenario.record(name);
    this.#receives.push(this.#scenario.start(name, async () => checkReceived(await this.#channel.receive())));
  }

  close(): void {
    this.#scenario.record('close()');
    this.#scenario.call(() => this.#channel.close());
    this.#isClosed = true;
  }

  /**
   * Checks everything that `checkCounts` checks, and also the order: the first `receive` gets the first value, and
   * senders do not overtake each other.
   */
  async checkInOrder(): Promise<void> {
    await this.checkCounts();
    for (const [index, { status }] of this.#receives.entries()) {
      if (status.kind !== 'done' || status.value.kind !== 'value') continue;
      const { value } = status.value;
      const due = this.#sends.findIndex((send) => send.value === value) + 1;
      const values = { receive: index + 1, value: shown(value), due };
      check(value === this.#sends[index]?.value, 'wrong-receiver', values);
    }
    const running = this.#sends.map(({ coroutine }) => coroutine.running);
    const overtaken = running.findIndex((isRunning, index) => isRunning && running[index + 1] === false);
    check(overtaken < 0, 'send-overtaken', { send: `${this.#sends[overtaken]?.coroutine.name}` });
  }

  /** Checks how many calls wait, and that no value is lost, invented or received twice. */
  async checkCounts(): Promise<void> {
    await allCoroutinesBlocked();
    for (const { coroutine } of this.#lateSends)
      check(coroutine.status.kind === 'failed', 'send-after-close', { send: coroutine.name, hangs: coroutine.running });

    const [sends, receives] = [this.#sends.length, this.#receives.length];
    const situation = { capacity: this.#capacity, sends, receives, isClosed: this.#isClosed };
    const ended = this.#sends.filter(({ coroutine }) => !coroutine.running);
    for (const { coroutine } of ended) this.#checkEarlySend(coroutine);
    const waiting = sends - Math.min(sends, this.#capacity + receives);
    const found = sends - ended.length;
    check(found === waiting, 'wrong-waiting-sends', { ...situation, found, expected: waiting });

    const received = this.#receives.flatMap((each) => (each.running ? [] : [each.value()]));
    const values = received.flatMap((each) => (each.kind === 'value' ? [each.value] : []));
    this.#checkEachValueOnce(values);
    const expected = Math.min(sends, receives);
    check(values.length === expected, 'wrong-received-values', { ...situation, found: values.length, expected });
    const closed = received.length - values.length;
    const rest = this.#isClosed ? receives - expected : 0;
    check(closed === rest, 'wrong-closed-receives', { ...situation, found: closed, expected: rest });
  }

  #checkEarlySend(send: Coroutine<void>): void {
    const { status, name } = send;
    if (this.#isClosed && status.kind === 'failed' && !isNotWritten(status.error))
      throw failure('early-send-rejected', { send: name, error: shown(status.error) });
    send.value();
  }

  #checkEachValueOnce(values: readonly unknown[]): void {
    const pool = this.#sends.map(({ value }) => value);
    for (const value of values) {
      const place = pool.indexOf(value);
      const isSent = this.#sends.some((each) => each.value === value);
      check(place >= 0, isSent ? 'value-received-twice' : 'value-never-sent', { value: shown(value) });
      pool.splice(place, 1);
    }
  }
}

const newChannel = (scenario: CoroutineTest, stage: Concurrency, capacity: number): Channel<unknown> =>
  scenario.make(`channel(${capacity})`, ['send', 'receive', 'close'], () => stage.channel<unknown>(capacity));

function checkReceived<T>(received: Received<T>): Received<T> {
  const kind = (received as Received<T> | undefined)?.kind;
  check(kind === 'value' || kind === 'closed', 'wrong-received-object', { result: shown(received) });
  return received;
}
