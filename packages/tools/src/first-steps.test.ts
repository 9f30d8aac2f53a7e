/** The only quick tests that start the real commands: each reference passes its suite, and a cluster replaces its leader. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from '@weekend/workshop/paths';
import { referenceFile, stages } from '@weekend/workshop/stages';
import { expect, test } from 'vitest';

function weekend(...args: string[]) {
  const command = [join(root, 'packages/cli/bin/weekend.js'), ...args, '--lang', 'en'];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { cwd: root, encoding: 'utf8' });
  expect(status, stdout + stderr).toBe(0);
  return stdout;
}

test.each(stages)('the reference of $name gets 100 points', (stage) => {
  const grade = JSON.parse(weekend('grade', stage.name, '--submission', referenceFile(stage), '--json'));
  expect(grade.points.earned).toBe(100);
});

test('a real cluster elects a new leader', () => {
  expect(weekend('cluster', 'scenario', 'leader-down', '--lineup', 'reference')).toMatch(
    /leader-down passed: n\d became leader/,
  );
});
