/** Finds the containers that Docker Compose has created for the compose file in a folder. */
import { existsSync, realpathSync } from 'node:fs';
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/workshop/errors';
import type { Lineup } from '@weekend/workshop/lineup';
import type Docker from 'dockerode';
import { projectNames, projectVariable } from '../compose/project-name.ts';
import { httpPort, pathOutside } from '../container.ts';
import { engine } from '../docker/engine.ts';

export interface ComposeNode {
  id: string;
  container: Docker.Container;
  /** The address of its HTTP API. Missing unless it is running. */
  url: string | undefined;
  isRunning: boolean;
  /** The files of this computer that the node runs. */
  lineup: Lineup;
  /** All nodes of the compose file. */
  peers: string[];
}

const folderLabel = 'com.docker.compose.project.working_dir';
const projectLabel = 'com.docker.compose.project';
/** Marks a container of `docker compose run`. */
const oneOffLabel = 'com.docker.compose.oneoff';

/** Throws a `UserError` if there are no containers. */
export async function findComposeNodes(folder: string, attempt: string): Promise<[ComposeNode, ...ComposeNode[]]> {
  const docker = await engine(attempt, '--compose');
  const found: (ComposeNode & { project: string })[] = [];
  for (const { Id, Labels } of await docker.listContainers({ all: true, filters: { label: [folderLabel] } }))
    if (realPath(String(Labels[folderLabel])) === realPath(folder) && Labels[oneOffLabel] !== 'True')
      for (const node of await readNode(docker.getContainer(Id)))
        found.push({ ...node, project: String(Labels[projectLabel]) });
  const selected = selectProject(
    found.map(({ project }) => project),
    folder,
    attempt,
  );
  const nodes = found.filter(({ project }) => project === selected);
  const [first, ...others] = nodes.sort((a, b) => a.id.localeCompare(b.id));
  if (!first) throw new UserError(t('compose-no-containers', { attempt, folder }));
  return [first, ...others];
}

/** Returns the project that Compose uses in the folder, or else the only one. `docker compose -p NAME` can have created others. */
export function selectProject(found: readonly string[], folder: string, attempt: string): string | undefined {
  const projects = [...new Set(found)].sort();
  const current =
    process.env[projectVariable] || projectNames(realPath(folder)).find((name) => projects.includes(name));
  if (current || projects.length < 2) return current ?? projects[0];
  throw new UserError(t('compose-several-projects', { attempt, folder, projects: projects.join(', ') }));
}

/** Returns an empty list for a service that is not a node. */
async function readNode(container: Docker.Container): Promise<ComposeNode[]> {
  const { Config, State, NetworkSettings } = await container.inspect();
  const valueIn = (list: readonly string[] | null, name: string) =>
    list?.find((each) => each.startsWith(`${name}=`))?.slice(name.length + 1);
  const id = valueIn(Config.Cmd, '--id');
  const [stages, store, peers] = ['STAGES', 'STORE', 'PEERS'].map((name) => valueIn(Config.Env, `WEEKEND_${name}`));
  if (!id || !stages || !store || !peers) return [];
  const files = Object.entries<string>({ ...JSON.parse(stages), 'log-store': store });
  const port = NetworkSettings.Ports[`${httpPort}/tcp`]?.[0]?.HostPort;
  const lineup = Object.fromEntries(files.map(([stage, file]) => [stage, pathOutside(file)]));
  const url = port && `http://127.0.0.1:${port}`;
  return [{ id, container, url, isRunning: State.Running, lineup, peers: peers.replace(/=[^,]*/g, '').split(',') }];
}

const realPath = (path: string): string => (existsSync(path) ? realpathSync(path) : path);
