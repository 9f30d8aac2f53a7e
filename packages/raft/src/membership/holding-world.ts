/** The world for a call of stage 04 that only updates a copy of the state. */
import type { Address } from '@weekend/protocol';
import type { Message } from '../messages.ts';
import { StageWorld } from '../runtime/stage-world.ts';

/** In one event, the repeated calls of `onCommand` send at most this many messages to a receiver. The others are dropped. */
const maxHeldMessages = 10;

/** Saves nothing, and collects the messages instead of sending them. */
export class HoldingWorld extends StageWorld {
  readonly messages: Message[] = [];

  override save(): void {}

  override send(_to: Address, message: Message): void {
    if (this.messages.length < maxHeldMessages) this.messages.push({ ...message });
  }
}
