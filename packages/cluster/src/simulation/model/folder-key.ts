/** Identifies the sender of a reply. */
import type { Address } from '@weekend/protocol';

/** Returns a key for the data folder of a node. A replaced node keeps its name, but gets another key. */
export const keyOf = (name: Address, folder = ''): string => `${name}/${folder}`;
