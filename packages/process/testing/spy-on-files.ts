/** Lets a test observe or fail a function of `node:fs/promises`. */
import files from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { type MockInstance, onTestFinished, vi } from 'vitest';

export function spyOnFiles(name: 'mkdir' | 'open' | 'readdir' | 'readFile' | 'rm' | 'writeFile'): MockInstance {
  const spy = vi.spyOn(files, name);
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  return spy;
}
