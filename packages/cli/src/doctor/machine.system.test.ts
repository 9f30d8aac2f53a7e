/** Tests the reports about problems of the computer itself. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { expect, onTestFinished, test, vi } from 'vitest';
import { firstLine, orNoReply, passed } from './check.ts';
import { mayWrite } from './machine.ts';

test('reports a full disk, although it accepts an empty file', () => {
  const write = vi.spyOn(fs, 'writeFileSync').mockImplementationOnce((_, data) => {
    if (data !== '') throw Object.assign(new Error('ENOSPC: no space left on device, write'), { code: 'ENOSPC' });
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    write.mockRestore();
    syncBuiltinESMExports();
  });
  const check = mayWrite('temporary files', tmpdir());
  expect(check.ok).toBe(false);
  expect(check.is).toContain('full');
  expect(check.mend).not.toContain('chown');
});

test('accepts a writable folder and leaves no file in it', () => {
  expect(mayWrite('temporary files', tmpdir()).ok).toBe(true);
  expect(fs.readdirSync(tmpdir()).filter((name) => name === `.doctor-${process.pid}`)).toEqual([]);
});

test('a program that does not reply is not reported as missing', async () => {
  const check = firstLine(process.execPath, ['-e', 'setInterval(() => {}, 1000)']).then(() => passed('git', false, ''));
  expect(await orNoReply('git', check)).toMatchObject({ ok: false, is: expect.stringContaining('did not reply') });
  expect(await firstLine('no-such-program', [])).toBeUndefined();
});
