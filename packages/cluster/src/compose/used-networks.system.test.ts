/** Tests the subnet of a generated file beside the bridge of a running cluster. The interfaces are imitated. */
import { readFileSync, rmSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import type Docker from 'dockerode';
import { afterEach, expect, test, vi } from 'vitest';
import { generate } from './generate.ts';
import { parseGeneratedFile } from './generated-file.ts';
import { findUsedNetworks } from './used-networks.ts';

afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
});

function setInterface(name: string, cidr: string): void {
  vi.spyOn(os, 'networkInterfaces').mockReturnValue({ [name]: [{ cidr } as os.NetworkInterfaceInfo] });
  syncBuiltinESMExports();
}

async function generateSubnet(file: string, ...flags: string[]): Promise<string | undefined> {
  await generate(['3', '--force', '-o', file, ...flags]);
  return parseGeneratedFile(readFileSync(file, 'utf8'))?.subnet;
}

async function createFirstFile(): Promise<string> {
  const file = join(temporaryFolder(), 'compose.yaml');
  setInterface('lo', '127.0.0.1/8');
  await generateSubnet(file);
  return file;
}

test.each(['br-0123456789ab', 'bridge101', 'podman1'])('only the first folder uses the subnet of %s', async (name) => {
  const first = await createFirstFile();
  const second = join(temporaryFolder(), 'compose.yaml');
  setInterface(name, '10.77.0.1/24');
  await expect(generateSubnet(second, '--subnet=10.77.0.0/24')).rejects.toThrow(name);
  expect(await generateSubnet(second)).toBe('10.77.1.0/24');
  expect(await generateSubnet(first)).toBe('10.77.0.0/24');
  rmSync(first);
  expect(await generateSubnet(first)).toBe('10.77.0.0/24');
});

test.each([
  ['wlan0', '10.77.0.9/24'],
  ['bridge0', '10.77.0.9/24'],
  ['bridge101', '10.77.0.1/16'],
])('%s with %s is not the network of an existing file', async (name, cidr) => {
  const file = await createFirstFile();
  setInterface(name, cidr);
  await expect(generateSubnet(file)).rejects.toThrow(`the network of ${name}`);
});

test.each([true, false])('with the engine, the labels decide whether a bridge is our own: %s', async (isOwn) => {
  setInterface('bridge101', '10.77.0.0/24');
  const docker = { listNetworks: async () => [{ Name: 'demo', IPAM: { Config: [{ Subnet: '10.77.0.0/24' }] } }] };
  const used = await findUsedNetworks(docker as Docker, { hasLabels: () => isOwn, mayHaveSubnet: () => !isOwn });
  expect(used).toHaveLength(isOwn ? 0 : 2);
});
