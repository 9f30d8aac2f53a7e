/** Imitates macOS in a process that starts with `--import` of this file: our code sees `darwin`, and finds no /proc. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

/** Libraries and these files of ours choose native programs, which must fit the real system. */
const choosesPrograms = /node_modules|\(?node:|[/\\]bootstrap[/\\]|type-check\.ts/;

const real = process.platform;
Object.defineProperty(process, 'platform', { get: () => (isCalledByUs() ? 'darwin' : real) });

for (const name of ['readFileSync', 'readdirSync', 'readlinkSync', 'openSync'] as const) {
  const original = fs[name];
  Reflect.set(fs, name, (path: unknown, ...rest: unknown[]): unknown => {
    const isHidden = typeof path === 'string' && /^\/proc\b/.test(path) && isCalledByUs();
    return Reflect.apply(original, fs, [isHidden ? `/missing${path}` : path, ...rest]);
  });
}
syncBuiltinESMExports();

function isCalledByUs(): boolean {
  // The first lines are the message, this function, and the function above that has called it.
  return !choosesPrograms.test(new Error('caller').stack?.split('\n')[3] ?? 'node:');
}
