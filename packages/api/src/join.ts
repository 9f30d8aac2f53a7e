/**
 * Implements `--join`: a new node reads the members from one of them, and asks to be added. Only the new node asks, and only until
 * it was added once, so a removed node stays removed.
 */
import { existsSync } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import {
  describeSystemError,
  formatHostPort,
  type HostPort,
  type JoinOptions,
  type JoinTask,
  parseHostPort,
  type RunningNode,
  replaceSmallFile,
  StartError,
} from '@weekend/process';
import { bypassProxy } from '@weekend/process/bypass-proxy';

/** The content of the file `JOIN` in the data folder. With it, a restart does not need the seed. */
type Settings = JoinTask['settings'] & {
  /** Set until the cluster has added this node. The log cannot show this, because a removed node with the same name receives entries too. */
  isPending?: true;
};

/** Times in milliseconds. */
const retryDelay = 300;
const requestTimeout = 10_000;
const joinTimeout = 60_000;

export async function prepareJoin(seed: HostPort, options: JoinOptions): Promise<JoinTask> {
  bypassProxy([formatHostPort(seed)]);
  const url = `http://${formatHostPort(seed)}/v1/operator/raft`;
  const file = join(options.data, 'JOIN');
  function refuse(error: Error): never {
    const reason = describeSystemError((error.cause ?? error) as Error);
    throw new StartError(`Cannot join through ${formatHostPort(seed)}: ${reason}`);
  }
  const { isPending, ...settings } = await (existsSync(file)
    ? readSettings(file)
    : createSettings(file, url, options)
  ).catch(refuse);
  async function run(node: RunningNode): Promise<undefined> {
    await askUntilAdded(url, node, options.advertised ?? node.listen, isPending === true);
    if (isPending) await saveSettings(file, settings);
  }
  return { settings: structuredClone(settings), run: (node) => run(node).catch(refuse) };
}

/** Writes the file before the database exists. Otherwise, a first start that fails would leave a folder that `--join` refuses. */
async function createSettings(file: string, url: string, { id, data }: JoinOptions): Promise<Settings> {
  if (existsSync(join(data, 'CURRENT')))
    throw new Error(`${data} already contains data. Use --peers, or an empty folder.`);
  const servers = await readServers(url);
  if (servers.some(({ ID }) => ID === id))
    throw new Error(
      `${id} is already a member, and its data is missing. Choose another --id, or run "npx weekend cluster replace ${id}".`,
    );
  const peers = Object.fromEntries(servers.map(({ ID, Address }) => [ID, parseHostPort(Address) as HostPort]));
  const voters = servers.filter(({ Voter }) => Voter).map(({ ID }) => ID);
  const settings: Settings = { peers, voters, isPending: true };
  await mkdir(data, { recursive: true });
  await saveSettings(file, settings);
  return settings;
}

async function readServers(url: string): Promise<{ ID: string; Address: string; Voter: boolean }[]> {
  const response = await fetch(`${url}/configuration`, { signal: AbortSignal.timeout(requestTimeout) });
  const body = (await response.json().catch(() => null)) as { Servers?: unknown } | null;
  if (Array.isArray(body?.Servers)) return body.Servers;
  throw new Error('it did not list the members. Expected: the --http address of a running, unsealed node.');
}

async function askUntilAdded(url: string, node: RunningNode, at: HostPort, isPending: boolean): Promise<void> {
  const request = `${url}/peer?${new URLSearchParams({ id: node.id, address: formatHostPort(at) })}`;
  const deadline = performance.now() + joinTimeout;
  let isAccepted = !isPending;
  function isAdded(): boolean {
    const { member, leader, lastIndex } = node.status().state;
    return isAccepted ? typeof leader === 'string' || Number(lastIndex) > 0 : member === 'voter';
  }
  while (performance.now() < deadline) {
    await pause(retryDelay, undefined, { ref: false });
    if (isAdded()) return;
    const { state, peers } = node.status();
    // A connection proves that this node has the right key. Without it, the node would stay a learner forever.
    if (state.lastIndex === undefined || !Object.values(peers).some(({ connected }) => connected)) continue;
    // The seed can wait for a leader, and then for the commit.
    const response = await fetch(request, { method: 'PUT', signal: AbortSignal.timeout(2 * requestTimeout) });
    const text = await response.text();
    if (!response.ok && response.status < 500) throw new Error(text);
    isAccepted ||= response.ok;
    if (isAdded()) return;
  }
  throw new Error(
    `${node.id} was not added within ${joinTimeout / 1000} s. Check the cluster key, and that the cluster has a leader and runs stage 08.`,
  );
}

const readSettings = async (file: string): Promise<Settings> => JSON.parse(await readFile(file, 'utf8'));

const saveSettings = (file: string, settings: Settings): Promise<void> =>
  replaceSmallFile(file, JSON.stringify(settings));
