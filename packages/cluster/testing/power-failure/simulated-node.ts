/**
 * A Raft node that uses the same event loop as a real one (`TurnLoop`), but virtual time and a disk that loses data.
 */
import { createCounters, type EncodedSend, TurnLoop } from '@weekend/process';
import type { Address, Protocol } from '@weekend/protocol';
import type { Entry, Raft } from '@weekend/raft';
import { describe, earlySends } from '@weekend/raft/deploy';
import type { SeededRandom, VirtualTime } from './virtual-time.ts';
import { VirtualTimers } from './virtual-timers.ts';
import type { VolatileDisk } from './volatile-disk.ts';

export interface SimulatedNodeOptions {
  id: Address;
  peers: readonly Address[];
  protocol: Protocol<Raft>;
  disk: VolatileDisk;
  time: VirtualTime;
  random: SeededRandom;
  send(message: EncodedSend): void;
  /**
   * Called when the node has applied this entry, and everything that it had saved until then is durable on its disk.
   */
  onApplied(index: number, entry: string): void;
  /** Called when the node has stopped because of an error. */
  onCrash(message: string): void;
}

export class SimulatedNode {
  readonly #options: SimulatedNodeOptions;
  #loop: TurnLoop<Raft> | undefined;

  constructor(options: SimulatedNodeOptions) {
    this.#options = options;
  }

  start(): void {
    const { id, peers, protocol, disk, time, random, send, onApplied, onCrash } = this.#options;
    const applied: string[] = [];
    let reportedCount = 0;
    this.#loop = new TurnLoop<Raft>({
      me: id,
      peers,
      protocol,
      log: disk.open(),
      clock: () => time.now,
      counters: createCounters(),
      timers: (onDue) => new VirtualTimers(time, random, onDue),
      earlySends,
      describe(state) {
        while (applied.length < state.lastApplied) applied.push(formatEntry(state.log[applied.length] as Entry));
        return describe(state);
      },
      release(sends, description) {
        for (const message of sends) send(message);
        for (const end = Number(description?.lastApplied ?? 0); reportedCount < end; reportedCount++)
          onApplied(reportedCount + 1, applied[reportedCount] as string);
      },
      overloaded() {},
    });
    void this.#loop.ended.then((failure) => failure && onCrash(failure.message));
    this.#loop.start();
  }

  receive(from: Address, message: Raft['Message']): void {
    this.#loop?.post({ kind: 'message', from, message });
  }

  failPower(): void {
    this.#loop?.cut();
    this.#loop = undefined;
    this.#options.disk.failPower();
  }
}

/** Returns a text that describes the entry. Different writes have different texts. */
function formatEntry({ term, command }: Entry): string {
  return `${command.kind === 'write' ? JSON.stringify(command.write) : command.kind} of term ${term}`;
}
