/** A value with the data that decides which of two versions is newer. */
import type { Address, Millis } from '@weekend/protocol';
import type { Value } from './requests.ts';

export interface Version {
  /** The value that was written. Null if the key was deleted. */
  value: Value;
  /** The time of the write, by the clock of the writing replica. Clocks of replicas differ. */
  time: Millis;
  /** The replica that wrote it. */
  writer: Address;
}
