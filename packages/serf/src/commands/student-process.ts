/** Runs the student's member as a separate process (`weekend gossip join`), so that a scenario can pause it. */

import { closeSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { ControlledProcess, waitFor } from '@weekend/cluster/process/controlled-process';
import { language } from '@weekend/messages/language';
import { t } from '@weekend/messages/t';
import { formatHostPort, type HostPort } from '@weekend/process';
import { root } from '@weekend/system/paths';
import type { LineupOptions } from '@weekend/workshop/lineup';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import type { ClusterView } from '../index.ts';
import { askMember, type ControlRequest } from './control.ts';

export interface StudentOptions extends LineupOptions {
  listen: HostPort;
  seed: HostPort;
}

const folder = join(workspacePaths.home, 'gossip', `student-${process.pid}`);

/** The messages of the command. They would interrupt those of the scenario. */
const outputFile = `${folder}.log`;

/** Separates the student's `console.log` from these messages. */
const consoleToStderr = 'data:text/javascript,globalThis.console=new console.Console(process.stderr)';

const maxCrashLength = 10_000;

export class StudentProcess extends ControlledProcess {
  readonly name: string;
  #isLeaving = false;
  #stderr: Readable | undefined;
  #stderrTail = '';

  constructor(name: string) {
    super(folder);
    this.name = name;
  }

  async join({ listen, seed, lineup, trust }: StudentOptions): Promise<void> {
    const flags = ['--name', this.name, '--listen', formatHostPort(listen), '--lang', language()];
    if (lineup) flags.push('--lineup', lineup);
    if (trust) flags.push('--trust');
    const weekend = join(root, 'packages', 'cli', 'bin', 'weekend.js');
    const args = ['--import', consoleToStderr, weekend, 'gossip', 'join', formatHostPort(seed), ...flags];
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const output = openSync(outputFile, 'w');
    await this.start(args, { stdio: ['ignore', output, 'pipe'] }, ({ stderr }) => {
      this.#stderr = stderr?.setEncoding('utf8').on('data', (text: string) => {
        process.stderr.write(text);
        this.#stderrTail = (this.#stderrTail + text).slice(-maxCrashLength);
      });
    }).finally(() => closeSync(output));
  }

  /** Returns the last output of a crashed member, which contains the error's stack. Empty if the member has not crashed. */
  async readCrash(): Promise<string> {
    if (!this.hasCrashed()) return '';
    await waitFor(() => !this.#stderr?.readable);
    return this.#stderrTail;
  }

  /** Returns whether the member has called this function, which is not written yet. */
  hasSkipped(what: string): boolean {
    return readFileSync(outputFile, 'utf8').includes(t('gossip-unwritten', { what }));
  }

  /** Returns the list of members that the student's member knows, or `undefined` while the process starts or crashes. */
  async view(): Promise<ClusterView | undefined> {
    return (await askMember<ClusterView>(this.name, { kind: 'members' }).catch(() => undefined))?.reply;
  }

  async ask(request: ControlRequest): Promise<void> {
    this.#isLeaving ||= request.kind === 'leave';
    await askMember(this.name, request);
  }

  hasCrashed(): boolean {
    return !this.#isLeaving && this.state() === 'stopped';
  }

  async end(): Promise<void> {
    await this.kill();
    for (const path of [folder, outputFile]) rmSync(path, { recursive: true, force: true, maxRetries: 5 });
  }
}
