/** Tests the settings that isolate a submission, for each of the three kinds of containers. */
import type Docker from 'dockerode';
import { expect, test, vi } from 'vitest';
import { taskSettings } from '../swarm/grade-in-one-container.ts';
import { isolatedNetwork, serviceOf } from '../swarm/grade-in-swarm.ts';
import { type ContainerOptions, startContainer } from './container.ts';

/** An engine that compresses logs needs at least two files. */
const logOptions = { 'max-size': '10m', 'max-file': '2' };

/** The tests compare all settings of the host, so that an added one such as `Privileged` fails too. */
const isolated = {
  NetworkMode: 'none',
  IpcMode: 'none',
  ReadonlyRootfs: true,
  CapDrop: ['ALL'],
  SecurityOpt: ['no-new-privileges'],
  CpuPeriod: 100_000,
  CpuQuota: 200_000,
  LogConfig: { Type: 'json-file', Config: logOptions },
};
const judgeCapabilities = ['CAP_SETUID', 'CAP_SETGID', 'CAP_KILL'];
const onlyMemory = [expect.objectContaining({ Type: 'tmpfs' })];

test('a sandbox has no network, no capability and no writable folder', async () => {
  const createContainer = vi.fn((_: Docker.ContainerCreateOptions) => Promise.reject(new Error('recorded')));
  const options = { docker: { createContainer }, folder: '/student', limits: { memoryMb: 512, heapMb: 256 } };
  await expect(startContainer(options as unknown as ContainerOptions)).rejects.toThrow('recorded');
  const settings = createContainer.mock.lastCall?.[0];
  expect(settings).toMatchObject({ User: '65534:65534', NetworkDisabled: true });
  expect(settings?.HostConfig).toEqual({
    ...isolated,
    Mounts: [{ Type: 'bind', Source: '/student', Target: '/submission', ReadOnly: true }],
    Memory: 2 ** 29,
    MemorySwap: 2 ** 29,
    PidsLimit: 64,
    Ulimits: expect.arrayContaining([{ Name: 'fsize', Soft: 0, Hard: 0 }]),
  });
});

test('a container with its own judge has no network, a read-only root and three capabilities', () => {
  const { NetworkDisabled, HostConfig } = taskSettings('image', 'label');
  expect(NetworkDisabled).toBe(true);
  expect(HostConfig).toEqual({
    ...isolated,
    CapAdd: judgeCapabilities,
    Mounts: onlyMemory,
    Memory: 2 ** 31,
    MemorySwap: 2 ** 31,
    PidsLimit: 128,
  });
});

test('a task of a swarm has only an internal network, a read-only root and three capabilities', async () => {
  const createNetwork = vi.fn();
  const docker = { createNetwork, getNetwork: () => ({ inspect: () => Promise.reject({ statusCode: 404 }) }) };
  await isolatedNetwork(docker as unknown as Docker, 'label');
  const network = createNetwork.mock.lastCall?.[0];
  expect(network).toMatchObject({ Driver: 'overlay', Internal: true });
  expect(serviceOf('name', {}, 'config', 'image', 'label').TaskTemplate).toMatchObject({
    ContainerSpec: { ReadOnly: true, CapabilityDrop: ['ALL'], CapabilityAdd: judgeCapabilities, Mounts: onlyMemory },
    Resources: { Limits: { MemoryBytes: 2 ** 31, Pids: 128 } },
    Networks: [{ Target: network.Name }],
    LogDriver: { Name: 'json-file', Options: logOptions },
  });
});
