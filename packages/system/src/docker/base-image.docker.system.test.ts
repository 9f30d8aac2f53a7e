/** Tests the base image that is made from this machine's Node.js. */

import { execFileSync } from 'node:child_process';
import { expect, onTestFinished, test } from 'vitest';
import { importBase } from './base-image.ts';
import { engine } from './engine.ts';

test('Node.js runs from its own path, where its libraries can be beside it', { tags: ['docker'] }, async () => {
  const docker = await engine();
  const image = `raft-weekend-test-base:${process.pid}`;
  await importBase(docker, image, process.execPath);
  onTestFinished(() => docker.getImage(image).remove());

  const command = ['run', '--rm', '--network=none', '--user=node', image, 'node', '--print', 'process.execPath'];
  expect(execFileSync('docker', command, { encoding: 'utf8' })).toBe(`${process.execPath}\n`);
});
