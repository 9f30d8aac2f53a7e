/** The instructions of stage 11 that only a later step would test. */
import type { SecretSharing } from '@weekend/secret-sharing';
import type { Instruction } from '../../../step-notes.ts';

export const createsShares: readonly Instruction<SecretSharing>[] = [
  {
    id: 'random-coefficients',
    observe(stage) {
      const sharesWith = (random: number[]): string => JSON.stringify(stage.split([7], 3, 3, random));
      const random = [3, 5];
      return random.filter((_, i) => sharesWith(random.with(i, 9)) !== sharesWith([...random])).length;
    },
    expected: 2,
  },
  {
    id: 'largest-x',
    observe: (stage) => Math.max(...stage.split([7], 255, 2, [3]).map((share) => share.at(-1) ?? 0)),
    expected: 255,
  },
];
