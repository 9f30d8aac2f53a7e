/** Recreates the compose file of release 0.16.0, which repeated all settings for each node. */
import { parse } from 'yaml';
import { nodeHealthcheck } from '../config/node-settings.ts';
import { documentText } from './document.ts';

type Service = Record<string, unknown> & { environment: { WEEKEND_STAGES: string } };

const instructions: readonly string[] = [
  'Once it has data, another number of nodes does not change its voters: see docs/CLUSTERS.md.',
  '  docker compose up -d --build     starts it, with the code as it is now',
  '  docker compose logs -f node1     follows one node',
  '  docker compose down              stops it; with -v, it also deletes its data',
];

/** Returns the text that 0.16.0 wrote for the same cluster as `text`. An existing file with this text has no edits to lose. */
export function toEarlierLayout(text: string): string {
  const { services, networks, volumes } = parse(text, { merge: true, maxAliasCount: -1 });
  const nodes = Object.entries<Service>(services);
  const earlier = Object.fromEntries(nodes.map(([id, service]) => [id, toEarlierService(service, nodes.length)]));
  const [title = '', ...comments] = text.match(/(?<=^# ).*/gm) ?? [];
  const lineupAndProject = comments.slice(-2);
  return documentText({ services: earlier, networks, volumes }, [title, ...instructions, ...lineupAndProject]);
}

const toEarlierService = ({ environment, ...service }: Service, nodeCount: number): object => ({
  image: service.image,
  build: service.build,
  pull_policy: service.pull_policy,
  command: service.command,
  env_file: service.env_file,
  environment: { ...environment, WEEKEND_STAGES: JSON.stringify(JSON.parse(environment.WEEKEND_STAGES)) },
  networks: service.networks,
  ports: service.ports,
  volumes: service.volumes,
  healthcheck: {
    test: ['CMD', 'node', nodeHealthcheck],
    interval: `${Math.max(30, nodeCount)}s`,
    timeout: '5s',
    retries: 3,
  },
  restart: service.restart,
});
