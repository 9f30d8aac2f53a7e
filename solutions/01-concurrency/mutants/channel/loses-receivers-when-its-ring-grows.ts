/** Loses waiting receivers if a long queue forms after earlier ones have left. */
import type { Concurrency, Received } from '@weekend/concurrency';
import { concurrency as reference } from '../../concurrency.ts';
import { createFaultyRing } from '../../queues.ts';

export const concurrency: Concurrency = {
  ...reference,

  channel<T>(capacity: number) {
    const values: T[] = [];
    const senders: { value: T; sent: () => void }[] = [];
    const receivers = createFaultyRing<(received: Received<T>) => void>();
    let closed = false;
    return {
      async send(value: T) {
        if (closed) throw new Error('Cannot send: the channel is closed');
        const receiver = receivers.shift();
        if (receiver) receiver({ kind: 'value', value });
        else if (values.length < capacity) values.push(value);
        else await new Promise<void>((sent) => senders.push({ value, sent }));
      },
      async receive(): Promise<Received<T>> {
        if (values.length === 0) return closed ? { kind: 'closed' } : new Promise((receive) => receivers.push(receive));
        const sender = senders.shift();
        if (sender) values.push(sender.value);
        sender?.sent();
        return { kind: 'value', value: values.shift() as T };
      },
      close() {
        closed = true;
        for (let receive = receivers.shift(); receive; receive = receivers.shift()) receive({ kind: 'closed' });
      },
    };
  },
};
