import { expect, onTestFinished, test, vi } from 'vitest';
import { formatFiles } from './format-files.ts';

test('code is formatted even if it breaks a rule, and a page or a syntax error stays as it is', () => {
  const unchanged = [
    { file: 'exercises/13-own/README.md', text: '#  Title\n* one' },
    { file: 'exercises/13-own/broken.ts', text: 'const  = 1' },
  ];
  const file = 'exercises/13-own/own.ts';
  expect(formatFiles([{ file, text: 'export const a:any="x"' }, ...unchanged])).toEqual([
    { file, text: "export const a: any = 'x';\n" },
    ...unchanged,
  ]);
});

test('an empty list is no error, because a stage can have no checkpoints', () => {
  expect(formatFiles([])).toEqual([]);
});

test('if Biome does not start, no unformatted text is returned', () => {
  vi.stubEnv('BIOME_BINARY', 'missing-program');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(() => formatFiles([{ file: 'a.ts', text: 'export{}' }])).toThrow(/Biome failed: .*missing-program/s);
});
