/** Sequences of saves, as a Raft node would call them, and random ones. */
import type { Saved } from '@weekend/log-store';
import type { Changes, Tail } from '@weekend/protocol';
import type { Random } from '@weekend/simulator';
import type { Session } from './session.ts';

/**
 * Several calls of `save` at the same time, and then `steps` steps of the disk. By default, the disk finishes all its
 * work.
 */
interface Step {
  saves: readonly Changes<Saved>[];
  steps?: number;
  /** The free space of the disk from now on, in characters. */
  room?: number;
}

export type SaveSequence = readonly Step[];

export interface Entry {
  term: number;
  command: string;
}

export const entry = (term: number, command: string): Entry => ({ term, command });

export const tail = (from: number, ...items: Entry[]): { log: Tail<Entry> } => ({ log: { from, items } });

/** A vote, new entries, more entries while others are being written, and a conflict in a newer term. */
export const typicalSaves: SaveSequence = [
  { saves: [{ currentTerm: 1, votedFor: 'n1' }] },
  { saves: [tail(0, entry(1, 'a'), entry(1, 'b'))] },
  { saves: [tail(2, entry(1, 'c')), tail(3, entry(1, 'd')), { currentTerm: 2, votedFor: null }], steps: 1 },
  { saves: [tail(4, entry(1, 'e'))], steps: 1 },
  { saves: [tail(5, entry(1, 'f'))] },
  { saves: [{ currentTerm: 3, votedFor: 'n3', ...tail(1, entry(3, 'x'), entry(3, 'y')) }] },
  { saves: [tail(2), tail(2, entry(3, 'z'))] },
];

/** One or two saves. They give the shortest traces, so they run first. */
export const shortSequences: readonly SaveSequence[] = [
  [{ saves: [{ currentTerm: 1, votedFor: 'n1' }] }],
  [{ saves: [{ currentTerm: 1 }] }, { saves: [{ currentTerm: 2, votedFor: 'n2' }] }],
  [{ saves: [tail(0, entry(1, 'a'), entry(1, 'b'))] }, { saves: [tail(1, entry(2, 'x'))] }],
  [{ saves: [{ votedFor: 'n1' }] }, { saves: [{ votedFor: undefined }] }],
  // Later stages save other fields than those of Figure 2.
  [{ saves: [{ snapshot: 'a' }] }, { saves: [{ members: ['n1'] }] }],
];

/** Fields are removed, replaced and extended in saves that run at the same time. */
export const overwritingSaves: SaveSequence = [
  { saves: [{ currentTerm: 1, votedFor: 'n1', ...tail(0, entry(1, 'a')) }] },
  {
    saves: [
      { votedFor: undefined },
      { currentTerm: 2, votedFor: 'n2', ...tail(1, entry(2, 'b')) },
      { votedFor: undefined, log: undefined },
      tail(0, entry(2, 'c')),
      tail(1, entry(2, 'd')),
    ],
    steps: 1,
  },
  { saves: [{ log: [entry(2, 'e')] }, tail(1, entry(2, 'f')), {}, { votedFor: null }], steps: 1 },
  { saves: [{ log: undefined, currentTerm: undefined }] },
  // The second save changes nothing, but it must not succeed before the first one is durable.
  { saves: [{ currentTerm: 3 }, { currentTerm: 3 }], steps: 1 },
  { saves: [{ currentTerm: 3 }] },
];

/** Values that are larger than any page of a disk. */
export const largeSaves: SaveSequence = [
  { saves: [{ currentTerm: 1, ...tail(0, entry(1, 'a')) }] },
  { saves: [{ votedFor: 'n1', ...tail(1, entry(1, 'b'.repeat(9_000)), entry(1, 'c')) }] },
  { saves: [{ currentTerm: 2, log: Array.from({ length: 120 }, (_, i) => entry(2, `${i}`)) }] },
];

/** Many saves that are called at the same time. */
export const concurrentSaves: SaveSequence = [
  { saves: Array.from({ length: 150 }, (_, i) => ({ currentTerm: i, ...tail(i, entry(i, `command ${i}`)) })) },
];

/** Returns the same saves, each called after the previous one has succeeded. */
export const sequentialSaves = (sequence: SaveSequence): SaveSequence =>
  sequence.flatMap(({ saves }) => saves.map((changes) => ({ saves: [changes] })));

export async function runSequence(session: Session, sequence: SaveSequence): Promise<void> {
  for (const { saves, steps } of sequence) {
    for (const changes of saves) session.save(changes);
    await session.runDisk(steps);
  }
  await session.finishSaves();
}

/** Returns a few random saves. Some are called at the same time, and some while others are being written. */
export function randomSequence(random: Random): SaveSequence {
  let length = 0;
  let term = 1;
  const drawSave = (): Changes<Saved> => {
    const from = random.happens(0.3) ? random.between(0, length) : length;
    const items = Array.from({ length: random.below(4) }, (_, i) => entry(term, `${from + i}`));
    switch (random.below(4)) {
      case 0:
        term += 1;
        return { currentTerm: term, votedFor: random.pick(['n1', 'n2', null]) };
      case 1:
        term += 1;
        length = from + items.length;
        return { currentTerm: term, ...tail(from, ...items) };
      default:
        length = from + items.length;
        return tail(from, ...items);
    }
  };
  return Array.from({ length: random.between(2, 4) }, () => ({
    saves: Array.from({ length: random.between(1, 3) }, drawSave),
    ...(random.happens(0.6) && { steps: random.between(0, 3) }),
  }));
}
