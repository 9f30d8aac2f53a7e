/** Runs a real `vault server` on the loopback address, with a node of the cluster as its storage. */
import type { ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import { t } from '@weekend/messages/t';
import { writeFileAtomic } from '@weekend/system/files/atomic-file';
import { startProgram } from '@weekend/system/programs';
import { waitUntil } from '@weekend/system/wait-until';
import { ScenarioFailed } from './scenario-context.ts';

interface VaultOptions {
  /** The folder for the configuration file. */
  folder: string;
  /** Vault uses this port and the next one. */
  port: number;
  /** The HTTP port of the node. */
  storagePort: number;
  signal: AbortSignal;
}

/** The maximum time for a start or a request, in milliseconds. */
const timeout = 90_000;

/** Leaves out the user's own settings, which could point to a real cluster. Turns off update checks and cloud detection. */
export const vaultEnvironment = (): NodeJS.ProcessEnv => ({
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(VAULT|CONSUL|HCP)_/i.test(name))),
  CHECKPOINT_DISABLE: '1',
  SNOWFLAKE_DISABLE_PLATFORM_DETECTION: 'true',
  AWS_EC2_METADATA_DISABLED: 'true',
});

export class VaultServer {
  token = '';
  readonly url: string;
  readonly #signal: AbortSignal;
  readonly #process: ChildProcess;
  readonly #ended: Promise<unknown>;
  #lastOutput = '';

  constructor(options: VaultOptions) {
    this.url = `http://127.0.0.1:${options.port}`;
    this.#signal = options.signal;
    const file = join(options.folder, 'vault.hcl');
    writeFileAtomic(file, configuration(options));
    this.#process = startProgram('vault', ['server', `-config=${file}`], {
      env: vaultEnvironment(),
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    this.#process.stderr?.on('data', (bytes) => {
      this.#lastOutput = String(bytes).trim();
    });
    this.#ended = new Promise((resolve) => this.#process.once('exit', resolve).once('error', resolve));
  }

  /** Sends a PUT with a body, and a GET without one. Throws `ScenarioFailed` unless the request succeeds. */
  async request<Reply>(path: string, body?: object): Promise<Reply> {
    try {
      const response = await fetch(`${this.url}/v1/${path}`, {
        headers: { 'X-Vault-Token': this.token },
        signal: AbortSignal.any([this.#signal, AbortSignal.timeout(timeout)]),
        ...(body && { method: 'PUT', body: JSON.stringify(body) }),
      });
      const text = await response.text();
      if (!response.ok) throw new Error(`${response.status} ${text.trim()}`);
      return JSON.parse(text || '{}');
    } catch (error) {
      this.#signal.throwIfAborted();
      throw new ScenarioFailed(t('vault-request-failed', { path, reason: (error as Error).message }));
    }
  }

  /** Waits until a GET of this path succeeds. */
  async waitFor(path: string): Promise<void> {
    const check = async (): Promise<unknown> =>
      this.#process.exitCode === null && this.request(path).catch(() => undefined);
    if (await waitUntil(check, { within: timeout, every: 200, signal: this.#signal })) return;
    throw new ScenarioFailed(t('vault-request-failed', { path, reason: this.#lastOutput }));
  }

  async stop(): Promise<void> {
    this.#process.kill('SIGKILL');
    await this.#ended;
  }
}

const configuration = ({ port, storagePort }: VaultOptions): string => `
storage "consul" {
  address = "127.0.0.1:${storagePort}"
  disable_registration = "true"
}
listener "tcp" {
  address = "127.0.0.1:${port}"
  tls_disable = true
}
api_addr = "http://127.0.0.1:${port}"
disable_mlock = true
# Each read must reach the cluster.
disable_cache = true
`;
