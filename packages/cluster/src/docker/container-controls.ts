/** The operations on a node's container that are the same for `cluster up` and for Docker Compose. */

import { ignoreNotFound } from '@weekend/system/docker/errors';
import { followLog, readLog } from '@weekend/system/docker/log-stream';
import type Docker from 'dockerode';
import type { NodeState, RunningCluster } from '../running-cluster.ts';
import { leaveInTurn } from './leave-in-turn.ts';

type ContainerControls = Pick<
  Required<RunningCluster>,
  'isOutOfMemory' | 'kill' | 'stop' | 'pause' | 'resume' | 'readLog' | 'followLog'
>;

/** The maximum time for a node to stop before it is killed, in seconds. */
const stopTimeoutSeconds = 5;

/** The number of lines in the end of a log. */
const endLines = 500;

export function containerControls(docker: Docker, container: (id: string) => Docker.Container): ContainerControls {
  const hasState = async (id: string, name: 'Running' | 'OOMKilled'): Promise<boolean> =>
    (await container(id).inspect().catch(ignoreNotFound))?.State[name] ?? false;
  const isRunning = (id: string): Promise<boolean> => hasState(id, 'Running');
  return {
    isOutOfMemory: (id) => hasState(id, 'OOMKilled'),

    kill: (id) =>
      leaveInTurn(async () => {
        if (!(await isRunning(id))) return;
        await container(id).kill({ signal: 'SIGKILL' });
        await container(id).wait({ condition: 'not-running' });
      }),

    stop: (id) =>
      leaveInTurn(async () => {
        if (await isRunning(id)) await container(id).stop({ t: stopTimeoutSeconds });
      }),

    pause: (id) => container(id).pause(),
    resume: (id) => container(id).unpause(),

    readLog: (id, part) => readLog(container(id), part === 'end' ? endLines : 'all'),
    followLog: (id, write, until) => followLog(docker, container(id), write, until),
  };
}

/** Converts Docker's container state. A missing container counts as stopped. */
export function toNodeState(state: string | undefined): NodeState {
  if (state === 'running') return 'running';
  return state === 'paused' ? 'paused' : 'stopped';
}
