/** Runs the student's member as a separate process (`weekend gossip join`), so that a scenario can pause it. */

import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { ControlledProcess } from '@weekend/cluster/process/controlled-process';
import { formatHostPort, type HostPort } from '@weekend/process';
import type { ClusterView } from '@weekend/serf';
import { root } from '@weekend/workshop/paths';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { askMember, type ControlRequest } from './control.ts';

export interface StudentOptions {
  listen: HostPort;
  seed: HostPort;
  lineup?: string | undefined;
}

const folder = join(workspacePaths.home, 'gossip', `student-${process.pid}`);

export class StudentProcess extends ControlledProcess {
  readonly name: string;
  #isLeaving = false;

  constructor(name: string) {
    super(folder);
    this.name = name;
  }

  async join({ listen, seed, lineup }: StudentOptions): Promise<void> {
    const flags = ['--name', this.name, '--listen', formatHostPort(listen), ...(lineup ? ['--lineup', lineup] : [])];
    const weekend = join(root, 'packages', 'cli', 'bin', 'weekend.js');
    await this.start([weekend, 'gossip', 'join', formatHostPort(seed), ...flags], {
      stdio: ['ignore', 'ignore', 'inherit'],
    });
  }

  /** Returns the list of members that the student's member knows, or `undefined` while the process starts. */
  async view(): Promise<ClusterView | undefined> {
    return (await askMember<ClusterView>(this.name, { kind: 'members' }))?.reply;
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
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
