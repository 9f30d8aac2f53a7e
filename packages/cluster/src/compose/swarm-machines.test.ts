/** Tests the list of a swarm's machines with a mock of the engine. */
import type Docker from 'dockerode';
import { expect, test } from 'vitest';
import { listSwarmMachines } from './swarm-machines.ts';

const machine = (Hostname: string, State = 'ready', Availability = 'active') => ({
  Spec: { Availability },
  Description: { Hostname },
  Status: { State },
});

const createManager = (...machines: object[]) =>
  ({ info: async () => ({ Swarm: { ControlAvailable: true } }), listNodes: async () => machines }) as unknown as Docker;

test('a machine that accepts no tasks may have the hostname of another', async () => {
  const manager = createManager(machine('b'), machine('a'), machine('a', 'down'), machine('b', 'ready', 'drain'));
  expect(await listSwarmMachines(manager)).toEqual(['a', 'b']);
});
