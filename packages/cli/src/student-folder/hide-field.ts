/**
 * Hides the built-in arithmetic of stage 11, which contains six of the stage's answers. It is encoded instead of sealed, because
 * it must also work without our loader: in the book's examples, in vitest and in the type checker.
 */
import { transform } from 'esbuild';

export const fieldFile = 'packages/secret-sharing/src/field.ts';

const signatures = {
  multiply: '(a: Byte, b: Byte, polynomial?: number): Byte',
  divide: '(a: Byte, b: Byte): Byte',
  evaluate: '(coefficients: readonly Byte[], x: Byte): Byte',
  interpolate: '(points: readonly Point[], x: Byte): Byte',
  xOf: '(share: Share): Byte',
  combine: '(shares: readonly Share[]): Byte[]',
  areConsistent: '(shares: readonly Share[], threshold: number): boolean',
  split: '(secret: readonly Byte[], coefficients: readonly (readonly Byte[])[], xs: readonly Byte[]): Share[]',
};

/** Returns a module with the same exports as `source`, in which only their types are readable. */
export async function hideField(source: string): Promise<string> {
  const { code } = await transform(source, { loader: 'ts', format: 'esm', minify: true });
  return `/** Arithmetic in GF(256). The code is encoded, because you write these functions yourself in stage 11. */
import type { Byte, Point, Share } from './stage.ts';

interface Field {
${Object.entries(signatures)
  .map(([name, signature]) => `  ${name}${signature};`)
  .join('\n')}
}

const encoded = 'data:text/javascript;base64,${Buffer.from(code).toString('base64')}';

export const { ${Object.keys(signatures).join(', ')} }: Field = await import(encoded);
`;
}
