/** Tests which results of a handler the exercises' settings accept. */
import { spawnSync } from 'node:child_process';
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';

const source = `import type { Protocol, Shape, World } from '@weekend/protocol';
type Handler = Protocol<Shape>['onMessage'];
const early: Handler = (_, from, message, world) => { return world.send(from, message); };
const waiting: Handler = async () => {};
const wrapped: Handler = (...args): undefined => early(...args);
const reply: Handler = (_, from, message, world) => { world.send(from, message).term; };
const ownSend: World<Shape>['send'] = (): void => {};`;

test.each([
  ['an exercise', {}, ['waiting']],
  ['another program', { files: [] }, ['early', 'waiting', 'reply']],
])('in %s (%j), the compiler refuses only %j', (_, settings, expected) => {
  const cwd = temporaryFolder();
  const config = { extends: join(root, 'exercises/tsconfig.stage.json'), include: ['*.mts'], ...settings };
  symlinkSync(join(root, 'node_modules'), join(cwd, 'node_modules'), 'junction');
  writeFileSync(join(cwd, 'handlers.mts'), source);
  writeFileSync(join(cwd, 'tsconfig.json'), JSON.stringify(config));
  const compiler = join(root, 'node_modules/typescript/bin/tsc');
  const { stdout } = spawnSync(process.execPath, [compiler, '--pretty', 'false'], { cwd, encoding: 'utf8' });
  const lines = stdout.match(/(?<=^handlers\.mts\()\d+/gm)?.map((line) => source.split('\n')[Number(line) - 1]);
  expect(lines?.map((line) => line?.split(/\W/)[1])).toEqual(expected);
});
