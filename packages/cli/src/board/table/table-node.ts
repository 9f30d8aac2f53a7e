/** The process of a student's node at a table. It listens only on loopback. */
import type { ChildProcess } from 'node:child_process';
import { keyVariable, type NodeSettings, nodeMain, toFlags } from '@weekend/cluster/config/node-settings';
import { environmentWithCache } from '@weekend/cluster/process/controlled-process';
import { loaderOptions, nodeOptions } from '@weekend/cluster/process/node-options';
import { type NodeView, toOneLine } from '@weekend/progress-board/table-seat';
import { root } from '@weekend/workshop/paths';
import { startProgram } from '@weekend/workshop/programs';

export type NodeStatus = Omit<NodeView, 'ownStages'> & { leader: string | null; hasLostData?: boolean };

interface StatusPage {
  state: NodeStatus & { lastApplied: number; member: string };
  /** Replaces `state` if a part of the node's data is missing. A node without any data is no `member`. */
  lostDisk?: string;
}

/** Elections take 1.5 to 3 s. This suits a slow Wi-Fi, and the room can watch them. */
const timeoutFactor = 10;
const writeTimeoutMs = 10_000;
const linePath = '/v1/kv/message';

const emptyStatus = { term: 0, commitIndex: 0, lastIndex: 0, lastTerms: [], line: '', leader: null };

export class TableNode {
  readonly url: string;
  /** The error with which the node has ended by itself. */
  crash: string | undefined;
  readonly #child: ChildProcess;
  readonly #ended: Promise<unknown>;
  #status: NodeStatus = { ...emptyStatus, role: 'starting' };
  /** The `lastApplied` at which the line was read. */
  #lineIndex = 0;

  constructor(id: string, clusterKey: string, settings: NodeSettings) {
    const flags = toFlags(id, {
      ...settings,
      firstStart: 'all',
      timeoutFactor,
      protocol: '@weekend/raft/deploy-table',
    });
    const options = [
      ...nodeOptions,
      ...loaderOptions(settings),
      '--import',
      import.meta.resolve('./exit-with-parent.ts'),
    ];
    this.url = `http://${settings.http}`;
    this.#child = startProgram(process.execPath, [...options, nodeMain, ...flags], {
      cwd: root,
      env: { ...environmentWithCache(), [keyVariable]: clusterKey },
      stdio: ['pipe', 'ignore', 'pipe'],
    });
    let errors = '';
    this.#child.stderr?.setEncoding('utf8').on('data', (text) => (errors = (errors + text).slice(-4_000)));
    this.#child.on('error', ({ message }) => (errors += message));
    this.#ended = new Promise((resolve) => this.#child.on('close', resolve)).then(() => (this.crash = errors.trim()));
  }

  /** Returns the last known status if the node does not respond. */
  async status(): Promise<NodeStatus> {
    if (this.crash !== undefined) return { ...emptyStatus, role: 'crashed' };
    try {
      const { state, lostDisk } = (await (await this.#request('/status')).json()) as StatusPage;
      const hasLostData = lostDisk !== undefined || (state.member === 'none' && state.leader !== null);
      if (hasLostData) return { ...emptyStatus, role: 'crashed', hasLostData };
      const { role, term, commitIndex, lastIndex, lastTerms, leader, lastApplied } = state;
      this.#status = { ...this.#status, role, term, commitIndex, lastIndex, lastTerms, leader };
      if (lastApplied !== this.#lineIndex) await this.#readLine(lastApplied);
    } catch {
      // The node is starting, or the computer is busy.
    }
    return this.#status;
  }

  /** Returns whether a majority has confirmed the line. */
  async write(line: string): Promise<boolean> {
    const reply = this.#request(linePath, { method: 'PUT', body: line }, writeTimeoutMs);
    return (await reply.then((response) => response.text()).catch(() => '')) === 'true';
  }

  /** Kills the node. It has saved all that it has acknowledged. */
  async stop(): Promise<void> {
    this.#child.kill('SIGKILL');
    await this.#ended;
  }

  /** A node that has restarted does not respond until it has caught up. */
  async #readLine(lastApplied: number): Promise<void> {
    const response = await this.#request(`${linePath}?stale&raw`);
    const text = await response.text();
    if (!response.ok && response.status !== 404) return;
    this.#status = { ...this.#status, line: response.ok ? toOneLine(text) : '' };
    this.#lineIndex = lastApplied;
  }

  #request(path: string, init: RequestInit = {}, timeoutMs = 1_000): Promise<Response> {
    return fetch(`${this.url}${path}`, { ...init, signal: AbortSignal.timeout(timeoutMs) });
  }
}
