/** Tests the content of the stack file. swarm.docker.system.test.ts tests that Swarm accepts it. */
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { parseOptions } from './options.ts';
import { machinesIn, stackFile } from './stack-file.ts';

interface StackFile {
  version: string;
  services: Record<string, Service>;
  networks: { cluster: object };
  secrets: object;
  volumes: object;
}

interface Service {
  environment: Record<string, string>;
  secrets: object[];
  ports: { published: number; target: number; mode: string }[];
  volumes: string[];
  deploy: { replicas: number; endpoint_mode: string; placement?: { constraints: string[] } };
}

const options = (...args: string[]) => parseOptions([...args, '--swarm']);
const text = (machines: Record<string, string>, ...args: string[]) => stackFile(options(...args), machines);
const read = (machines: Record<string, string>, ...args: string[]): StackFile => parse(text(machines, ...args));
const assignments = { node1: 'left', node2: 'right', node3: 'left' };

test('each node is one task with its own volume and port, and the others reach it by name', () => {
  const { services, volumes } = read({}, '3', '--base-port=9000');
  const all = Object.values(services);
  expect(Object.keys(services)).toEqual(['node1', 'node2', 'node3']);
  expect(all.flatMap((service) => service.volumes)).toEqual(Object.keys(volumes).map((name) => `${name}:/data`));
  expect(all.flatMap(({ ports }) => ports.map(({ published }) => published))).toEqual([9000, 9001, 9002]);
  for (const { deploy, environment } of all) {
    expect(deploy).toMatchObject({ replicas: 1, endpoint_mode: 'dnsrr' });
    expect(environment.WEEKEND_PEERS).toBe('node1=node1:7000,node2=node2:7000,node3=node3:7000');
  }
});

test('each node is bound to its machine, and the file records which one', () => {
  const { services } = read(assignments, '3');
  expect(services.node2?.deploy.placement).toEqual({ constraints: ['node.hostname == right'] });
  expect(machinesIn(text(assignments, '3'))).toEqual(assignments);
});

test('without known machines no node is bound, and the file contains a warning', () => {
  expect(read({}, '3').services.node1?.deploy.placement).toBeUndefined();
  expect(text({}, '3')).toContain('no longer counts as a member');
  expect(text(assignments, '3')).not.toContain('no longer counts as a member');
});

test.each(['', 'services:', 'services: { a: {} }', 'version: "3"', 'a: [b'])(
  'finds no bound nodes in "%s"',
  (other) => {
    expect(machinesIn(other)).toEqual({});
  },
);

test('the key is a secret that only the node’s user can read, and is not in the file', () => {
  const { services, secrets } = read({}, '3');
  expect(secrets).toEqual({ 'cluster-key': { file: './cluster.key.env' } });
  for (const service of Object.values(services)) {
    expect(service.secrets).toEqual([
      { source: 'cluster-key', target: 'cluster-key', uid: '1000', gid: '1000', mode: 0o400 },
    ]);
    expect(service.environment.WEEKEND_KEY_FILE).toBe('/run/secrets/cluster-key');
  }
  // YAML parsers read 0400 differently, so the file contains the decimal number.
  expect(text({}, '3')).toContain('mode: 256 # 0400');
});

test('has no health checks, because Swarm hides a node’s name until the first check succeeds', () => {
  expect(text({}, '3')).not.toContain('healthcheck');
});

test('Swarm chooses the network’s addresses if --subnet is missing', () => {
  expect(read({}, '3').networks.cluster).toEqual({ driver: 'overlay', attachable: true });
  expect(read({}, '3', '--subnet=10.9.0.0/24').networks.cluster).toMatchObject({
    ipam: { config: [{ subnet: '10.9.0.0/24' }] },
  });
});
