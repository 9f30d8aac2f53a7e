/** Tests the measurements on Windows, with a shell script in place of PowerShell. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';

/** Runs code in a Node that reports Windows, and in which `measureAt` sets the clock. */
function runOnWindows(folder: string, powerShell: string, code: string): string {
  writeFileSync(join(folder, 'powershell'), `#!/bin/sh\n${powerShell}`, { mode: 0o755 });
  const script = `
    const { usageOf } = await import('${new URL('usage.ts', import.meta.url)}');
    Object.defineProperty(process, 'platform', { value: 'win32' });
    const measureAt = (ms) => { performance.now = () => ms; return usageOf(1); };
    ${code}`;
  const options = { cwd: folder, env: { PATH: folder }, encoding: 'utf8' } as const;
  return execFileSync(process.execPath, ['--input-type=module', '-e', script], options);
}

test('one PowerShell at a time measures in the background', () => {
  const folder = temporaryFolder();
  const code = `
    const early = [0, 2000, 9000].map(measureAt);
    while (!measureAt(9000)) await new Promise(setImmediate);
    console.log(JSON.stringify([...early, measureAt(9000)]));`;
  const results = JSON.parse(runOnWindows(folder, 'echo call >> calls; echo 7 3072', code));
  expect(results).toMatchObject([null, null, null, { cpuMs: 7000, residentMb: 3, at: 2000 }]);
  expect(readFileSync(join(folder, 'calls'), 'utf8')).toBe('call\n');
});

test('a running PowerShell does not keep the program alive', () => {
  const code = `
    let child;
    diagnostics_channel.subscribe('child_process', (message) => { child = message.process; });
    [0, 2000].map(measureAt);
    process.on('exit', () => console.log('still running:', child.kill()));`;
  expect(runOnWindows(temporaryFolder(), 'exec /usr/bin/tail -f /dev/null', code)).toBe('still running: true\n');
});
