/** Starts real processes of `main.ts`, follows their event streams, and stops them after the test. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { onTestFinished } from 'vitest';
import type { StateSummary } from '../src/index.ts';
import { clusterKey, referenceLogStore } from './test-nodes.ts';

const inRepository = (path: string) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));

export const raft = inRepository('packages/raft/src/deploy.ts');
export const referenceElection = inRepository('solutions/03-election/election.ts');
export const healthcheck = inRepository('packages/process/src/healthcheck.ts');
/** The reference solutions of the stages that a node needs in addition to the election, to serve clients. */
export const referenceStages = {
  'log-replication': inRepository('solutions/04-log-replication/log-replication.ts'),
  'kv-store': inRepository('solutions/05-kv-store/kv-store.ts'),
  snapshots: inRepository('solutions/07-snapshots/snapshots.ts'),
};
export const main = inRepository('packages/process/src/main.ts');
const noTimeLimits = new URL('./no-time-limits.ts', import.meta.url).href;

interface ProcessResult {
  code: number | null;
  signal: NodeJS.Signals | null;
  stdout: string;
  stderr: string;
}

export interface Started {
  child: ChildProcess;
  ended: Promise<ProcessResult>;
  /** Resolves when the process has written `text` to stdout, or has ended. */
  waitForOutput(text: string): Promise<void>;
}

/** Runs a script of this repository, by default a node, and kills it at the end of the test. `openFiles`: its `ulimit -n`. */
export function start(
  args: readonly string[],
  env: NodeJS.ProcessEnv = {},
  script = main,
  openFiles?: number,
): Started {
  const limit = openFiles ? ['sh', '-c', `ulimit -n ${openFiles} && exec "$@"`, 'sh'] : [];
  const [program = '', ...rest] = [...limit, process.execPath, '--import', noTimeLimits, script, ...args];
  const child = spawn(program, rest, {
    env: { ...cleanEnvironment(), WEEKEND_CLUSTER_KEY: clusterKey, WEEKEND_STORE: referenceLogStore, ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let stdout = '';
  let stderr = '';
  const closed = once(child, 'close');
  child.stdout.on('data', (chunk) => {
    stdout += chunk;
  });
  child.stderr.on('data', (chunk) => {
    stderr += chunk;
  });
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await closed;
  });
  const ended = closed.then(([code, signal]): ProcessResult => ({ code, signal, stdout, stderr }));
  const waitForOutput = (text: string) =>
    new Promise<void>((resolve) => {
      const look = () => stdout.includes(text) && resolve();
      child.stdout.on('data', look);
      void closed.then(() => resolve());
      look();
    });
  return { child, ended, waitForOutput };
}

/** Calls `onState` with the node's current state and after each change, until the node ends. */
export async function follow(http: string, onState: (state: StateSummary) => void): Promise<void> {
  const response = await fetch(`http://${http}/events`);
  let text = '';
  try {
    for await (const chunk of response.body as unknown as AsyncIterable<Uint8Array>) {
      const events = (text + Buffer.from(chunk).toString()).split('\n\n');
      text = events.pop() ?? '';
      for (const event of events) {
        const [, data] = /^data: (.*)$/m.exec(event) ?? [];
        if (data) onState(JSON.parse(data));
      }
    }
  } catch {
    // Ignores the error with which the stream of a killed node ends.
  }
}

/** Returns the environment without the variables that would affect the node. */
function cleanEnvironment(): NodeJS.ProcessEnv {
  const inheritedVariables = /^(WEEKEND_|VITEST|NODE_OPTIONS$|NODE_V8_COVERAGE$)/;
  return Object.fromEntries(Object.entries(process.env).filter(([name]) => !inheritedVariables.test(name)));
}
