/** Tests what `weekend` does if it cannot write its output. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';

function runInShell(script: string): { status: number | null; stderr: string } {
  const args = ['-c', script, process.execPath, join(root, 'packages/cli/bin/weekend.js')];
  return spawnSync('sh', args, { cwd: temporaryFolder(), encoding: 'utf8' });
}

test('output that does not fit on the disk gives one sentence', () => {
  expect(runInShell('ulimit -f 0; exec "$0" "$1" grade --help >output.txt')).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(/^Cannot run "weekend grade": [^\n]*this machine, not your code[^\n]*\n$/),
  });
});

test('a closed pipe is no error', () => {
  expect(runInShell('{ "$0" "$1" grade --help; echo "exit $?" >&2; } | true').stderr).toBe('exit 0\n');
});
