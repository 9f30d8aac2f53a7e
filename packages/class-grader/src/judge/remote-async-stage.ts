/**
 * Makes an async stage in the sandbox callable from a suite. Judge and sandbox take turns: the judge's timers advance only when
 * no code in the sandbox can run.
 */
import { allCoroutinesBlocked } from '@weekend/concurrency';
import { type RemoteCoroutines, registerRemoteCoroutines } from '@weekend/concurrency/elsewhere';
import type { JobRunner, ThreadJob } from '@weekend/grading';
import { CounterInterleaving } from '@weekend/grading/counter-interleaving';
import { StageError, type TestEnvironment } from '@weekend/grading/milestones';
import { type Message, RpcPeer } from '../wire/rpc-peer.ts';
import { readDocument, type Sandbox } from './remote-stage.ts';
import { restoreError } from './restore-error.ts';
import { serializeError, shareWithSandbox } from './shared-objects.ts';

type Stage = Record<string, (...args: never[]) => unknown>;

/** The ids of objects that both sides know from the start. */
const knownObjects = { stage: 1, rehearsals: 2 };

export interface RemoteAsyncStage {
  stage: Stage;
  environment: TestEnvironment;
}

/**
 * Creates a function for each name. The function calls the student's function of this name in the sandbox. `unhandledRejections`
 * collects the judge's promises whose rejection was not handled.
 */
export function createRemoteAsyncStage(
  names: readonly string[],
  sandbox: Sandbox,
  unhandledRejections: unknown[],
): RemoteAsyncStage {
  const { folders, answered, onEnd } = sandbox;
  const channel = {
    send: (message: Message) => sandbox.line.send(message),
    receive: () => receiveFrom(sandbox),
    onEnd,
  };
  const peer = new RpcPeer(channel, {
    describe: shareWithSandbox,
    error: serializeError,
    revived: (error) => restoreError(error, folders),
    unreadable: (error) => new StageError(error),
    isJudge: true,
    known: Object.keys(knownObjects).length,
  });
  peer.onCallEnd = answered;
  registerRemoteCoroutines(remoteCoroutines(peer, unhandledRejections, answered));
  const stage: Stage = Object.fromEntries(
    names.map((name) => [name, (...args: unknown[]) => peer.callMethod(knownObjects.stage, name, true, args)]),
  );
  const environment = {
    submission: '',
    preloads: [],
    failures: () => unhandledRejections.splice(0),
    instead: jobRunner(peer, stage),
  };
  return { stage, environment };
}

function remoteCoroutines(peer: RpcPeer, unhandledRejections: unknown[], answered: () => void): RemoteCoroutines {
  let isFlushing = false;
  const runTurn = (kind: 'run' | 'moment') => {
    if (!peer.hasActivity && !peer.hasUpdates) return;
    unhandledRejections.push(...peer.giveTurn(kind));
    // Reports progress only when no code in the sandbox can run. Otherwise, an endless loop would seem to make progress
    // and would never reach its time limit.
    if (!peer.hasActivity) answered();
  };
  return {
    run() {
      const before = peer.activityCount;
      runTurn('run');
      return peer.hasActivity || peer.activityCount !== before;
    },
    moment() {
      // While the judge serves a call of the sandbox, the sandbox gets no turn, because its code must wait for the
      // result. At other times, it gets one turn per microtask, which is enough to resume all waiting coroutines.
      if (peer.depth > 0 || isFlushing) return;
      isFlushing = true;
      queueMicrotask(() => {
        isFlushing = false;
      });
      runTurn('moment');
    },
  };
}

/**
 * Runs the jobs that stage 01 gives to worker threads. The sandbox has only one thread, so it runs them between two turns. The
 * judge stores the counter's value.
 */
const jobRunner = (peer: RpcPeer, stage: Stage): JobRunner => ({
  async do(job: ThreadJob) {
    await allCoroutinesBlocked();
    try {
      return runJob(job, peer, stage);
    } catch (error) {
      throw new StageError(error);
    }
  },
});

function runJob(job: ThreadJob, peer: RpcPeer, stage: Stage): unknown {
  switch (job.kind) {
    case 'count-primes':
      return stage.countPrimes?.(...([job.from, job.to] as never[]));
    case 'rehearse': {
      const interleaving = new CounterInterleaving(job.interruptions);
      const result = peer.callMethod(knownObjects.rehearsals, 'rehearse', true, [job.way, job.times, interleaving]);
      return interleaving.result(result as number);
    }
    case 'add':
      throw new Error('Cannot run two threads: a sandbox has only one');
    default:
      return job satisfies never;
  }
}

function receiveFrom(sandbox: Sandbox): readonly [unknown, ...unknown[]] {
  const document = readDocument(sandbox);
  return Array.isArray(document) ? (document as [unknown]) : sandbox.onEnd('it sent an invalid reply');
}
