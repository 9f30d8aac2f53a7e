/** The scenes of stage 11. */
import { NotWritten } from '@weekend/protocol';
import type { Byte, SecretSharing, Share } from '@weekend/secret-sharing';
import type { Scenes } from '../../scenes/scene.ts';
import { tableRun } from '../../scenes/table-run.ts';

const secret = [...'test'].map((letter) => letter.charCodeAt(0));
const random = [3, 7, 3, 15, 201, 88, 42, 130];

const cell = (value: number | undefined): string => `${value ?? '?'}`;
const rowOf = (title: string, bytes: readonly Byte[] = []): string[] => [
  title,
  ...secret.map((_, i) => cell(bytes[i])),
];
const rowsOf = (shares: readonly Share[]): string[][] => shares.map((share) => rowOf(`x = ${share.at(-1)}`, share));

export const scenes: Scenes<SecretSharing> = {
  bytes: {
    begins: ['multiply', 'divide'],
    play(stage) {
      const product: Byte | undefined = stage.multiply(200, 100);
      const quotient: Byte | undefined = stage.divide(product, 100);
      const rows = [
        ['', '200 · 100', '… / 100'],
        ['number', '20000', '200'],
        ['GF(256)', cell(product), cell(quotient)],
      ];
      return tableRun({ before: quotient === undefined, after: quotient === 200 }, rows, { product: cell(product) });
    },
  },
  polynomials: {
    begins: ['evaluate', 'interpolate'],
    play(stage) {
      const points = [1, 2, 3].map((x) => ({ x, y: stage.evaluate([42, 166, 94], x) }));
      const [two, three]: (Byte | undefined)[] = [2, 3].map((count) => stage.interpolate(points.slice(0, count), 0));
      const rows = [
        ['x', '0', '1', '2', '3'],
        ['y', cell(three), ...points.map(({ y }) => cell(y))],
      ];
      return tableRun({ before: three === undefined, after: three === 42 }, rows, { two: cell(two) });
    },
  },
  'split-and-combine': {
    begins: ['split', 'combine'],
    play(stage) {
      const shares = stage.split(secret, 3, 3, random) ?? [];
      const combined: Byte[] | undefined = stage.combine(shares);
      const rows = [rowOf('secret', secret), ...rowsOf(shares), rowOf('combine', combined)];
      return tableRun({ before: combined === undefined, after: `${combined}` === `${secret}` }, rows);
    },
  },
  limits: {
    play(stage) {
      try {
        const shares = stage.split(secret, 2, 1, []);
        const isPlain = secret.every((byte, i) => shares[0]?.[i] === byte);
        return tableRun({ before: isPlain }, [rowOf('secret', secret), ...rowsOf(shares)]);
      } catch (error) {
        return error instanceof NotWritten ? undefined : { outcome: 'after' };
      }
    },
  },
  'perfect-secrecy': {
    play(stage) {
      const shares = stage.split(secret, 3, 3, random);
      const showsPattern = shares.every((share) => share[0] === share[3]);
      return tableRun({ before: showsPattern, after: true }, [rowOf('secret', secret), ...rowsOf(shares)]);
    },
  },
};
