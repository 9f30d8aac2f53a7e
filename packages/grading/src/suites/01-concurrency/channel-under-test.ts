/** Uses a student's channel, and compares each call with the expected result whenever all coroutines wait. */
import { allCoroutinesBlocked, type Channel, type Concurrency, type Received } from '@weekend/concurrency';
import type { Settled } from '../../async-scenario.ts';
import { isNotWritten, runStageCode } from '../../stage-errors.ts';
import { check, event, failure } from './check.ts';
import { type Coroutine, type CoroutineTest, describeEnd } from './coroutine-test.ts';
import { shown, shownError } from './lists.ts';

type Call = { kind: 'send'; value: unknown } | { kind: 'receive' | 'close' };

export class ChannelUnderTest {
  readonly #scenario: CoroutineTest;
  readonly #capacity: number;
  readonly #channel: Channel<unknown>;
  /** The values that were sent before `close`, and the calls that sent them. */
  readonly #values: unknown[] = [];
  readonly #sends: Coroutine<void>[] = [];
  /** The sends that were called after `close`. */
  readonly #lateSends: Coroutine<void>[] = [];
  readonly #receives: Coroutine<Received<unknown>>[] = [];
  #isClosed = false;
  /** Whether all coroutines have waited since the last call. */
  #isIdle = true;

  constructor(scenario: CoroutineTest, stage: Concurrency, capacity: number) {
    this.#scenario = scenario;
    this.#capacity = capacity;
    scenario.record(event('channel-created', { capacity }));
    this.#channel = scenario.make(`channel(${capacity})`, ['send', 'receive', 'close'], () => stage.channel(capacity));
  }

  make(call: Call): void {
    const scenario = this.#scenario;
    const record = (text: string) => scenario.record(this.#isIdle ? text : event('without-pause', { event: text }));
    if (call.kind === 'send') {
      const name = `send(${shown(call.value)})`;
      record(event('test-calls', { name }));
      const onEnd = (status: Settled<void>) => describeEnd(name, status);
      const send = scenario.start(name, () => this.#channel.send(call.value), onEnd);
      (this.#isClosed ? this.#lateSends : this.#sends).push(send);
      if (!this.#isClosed) this.#values.push(call.value);
    } else if (call.kind === 'receive') {
      const receiver = this.#receives.length + 1;
      record(event('receiver-calls', { receiver }));
      const onEnd = (status: Settled<Received<unknown>>) =>
        status.kind === 'done' ? event('receiver-gets', { receiver, value: shownReceived(status.value) }) : undefined;
      this.#receives.push(scenario.start('receive', async () => checkReceived(await this.#channel.receive()), onEnd));
    } else {
      record(event('test-calls', { name: 'close()' }));
      runStageCode(() => this.#channel.close());
      this.#isClosed = true;
    }
    this.#isIdle = false;
  }

  /** Waits until all coroutines wait, and checks the state of every call so far. */
  async checkCalls(): Promise<void> {
    await allCoroutinesBlocked();
    this.#isIdle = true;
    for (const { name, status, running, end } of this.#lateSends)
      if (status.kind !== 'failed') throw failure('send-after-close', { send: name, hangs: running }).at(end);
    for (const send of this.#sends) if (send.status.kind === 'failed') this.#reportFailedSend(send, send.status.error);
    // A wrong result explains why another call still waits, so it is reported first.
    for (const running of [false, true]) this.#checkCallsThatAre(running);
  }

  #checkCallsThatAre(running: boolean): void {
    for (const [index, receive] of this.#receives.entries())
      if (receive.running === running) this.#checkReceive(receive, index);
    for (const [index, send] of this.#sends.entries()) if (send.running === running) this.#checkSend(send, index);
  }

  #reportFailedSend(send: Coroutine<void>, error: unknown): void {
    if (this.#isClosed && !isNotWritten(error))
      throw failure('waiting-send-rejected', { send: send.name, error: shownError(error) }).at(send.end);
    send.value();
  }

  /** The n-th `send` waits exactly as long as the earlier values that no receiver has taken fill the channel. */
  #checkSend({ name, running, end }: Coroutine<void>, index: number): void {
    const [capacity, receives] = [this.#capacity, this.#receives.length];
    const ahead = Math.max(0, index - receives);
    if (running === ahead >= capacity) return;
    throw failure(running ? 'send-keeps-waiting' : 'send-does-not-wait', { send: name, capacity, ahead, receives }).at(
      end,
    );
  }

  /** The n-th `receive` gets the n-th value. Without such a value, it waits until the channel is closed. */
  #checkReceive(receive: Coroutine<Received<unknown>>, index: number): void {
    const value = this.#values[index];
    const withoutValue = this.#isClosed ? ({ kind: 'closed' } as const) : undefined;
    const expected = index < this.#values.length ? ({ kind: 'value', value } as const) : withoutValue;
    const found = receive.running ? undefined : receive.value();
    if (found?.kind === expected?.kind && (found?.kind !== 'value' || found.value === value)) return;
    throw failure('wrong-receive', {
      receiver: index + 1,
      sent: this.#values.length,
      found: found ? shownReceived(found) : null,
      expected: expected ? shownReceived(expected) : null,
    }).at(receive.end);
  }
}

const shownReceived = (received: Received<unknown>): string =>
  `\`${received.kind === 'value' ? shown(received.value) : shown({ kind: 'closed' })}\``;

function checkReceived<T>(received: Received<T>): Received<T> {
  const kind = (received as Received<T> | undefined)?.kind;
  check(kind === 'value' || kind === 'closed', 'wrong-received-object', { result: shown(received) });
  return received;
}
