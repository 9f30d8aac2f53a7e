/** Tests that the cluster key is found, and that no error message contains it. */
import { chmodSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { clusterKey, temporaryFolder } from '../../testing/test-nodes.ts';
import { readClusterKey } from './cluster-key.ts';

function writeKeyFile(content: string, mode: number): string {
  const file = join(temporaryFolder(), 'key');
  writeFileSync(file, content);
  chmodSync(file, mode);
  return file;
}

test('a key file has priority over the variable, and its last line break is not part of the key', () => {
  const file = writeKeyFile(`${clusterKey}\n`, 0o600);
  expect(readClusterKey(file, { WEEKEND_CLUSTER_KEY: 'another key that is long enough' })).toBe(clusterKey);
  expect(readClusterKey(undefined, { WEEKEND_CLUSTER_KEY: clusterKey })).toBe(clusterKey);
});

test('a key file that other users can read or write is refused', () => {
  // On Windows, a file mode cannot exclude other users, so this test does nothing there.
  const readableModes = process.platform === 'win32' ? [] : [0o644, 0o640, 0o604, 0o602];
  for (const mode of readableModes) {
    const file = writeKeyFile(clusterKey, mode);
    expect(() => readClusterKey(file, {})).toThrow(`(mode ${mode.toString(8)}). Run chmod 600 ${file}`);
  }
});

test('a missing key, a missing file and a short key are refused, and the message does not contain the key', () => {
  expect(() => readClusterKey(undefined, {})).toThrow('give --key-file FILE or set WEEKEND_CLUSTER_KEY');
  expect(() => readClusterKey('/nowhere/key', {})).toThrow(/^Cannot read the key file \/nowhere\/key: .*no such file/);
  expect(() => readClusterKey(undefined, { WEEKEND_CLUSTER_KEY: 'hunter2' })).toThrow(
    'Cannot use the cluster key in WEEKEND_CLUSTER_KEY: it has 7 characters. Expected at least 16',
  );
});
