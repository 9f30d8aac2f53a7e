/** Leaves a receiver in the queue after it has got its value, so the next value wakes the same receiver again. */
import type { Concurrency, Received } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';
import { MonitorChannel } from '../../monitor-channel.ts';

export const concurrency: Concurrency = {
  ...reference,

  channel: <T>(capacity: number) => new Wrong<T>(capacity),
};

class Wrong<T> extends MonitorChannel<T> {
  readonly #receivers: (() => void)[] = [];

  override async receive(): Promise<Received<T>> {
    if (this.isEmpty && !this.isAtEnd) await new Promise<void>((wake) => this.#receivers.push(wake));
    return super.receive();
  }

  protected override put(value: T): void {
    super.put(value);
    this.#receivers[0]?.();
  }
}
