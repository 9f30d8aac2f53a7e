/**
 * Serves the judge's calls to an async stage inside the sandbox. Judge and sandbox take turns: student code runs only
 * when the judge allows it, so both behave like a single event loop.
 */
import type { JsonChannel } from '../../wire/json-channel.ts';
import { memberNames } from '../../wire/remote-proxy.ts';
import { type Message, RpcPeer } from '../../wire/rpc-peer.ts';
import { runCounterSchedule } from './counter-schedule.ts';
import { restoreError } from './restore-error.ts';
import { serializeError } from './serialize-error.ts';

// The original built-in functions, saved before the student's code loads, because that code could replace them.
const { then } = Promise.prototype;
const resolvedPromise = Promise.resolve();
const scheduleAfterMicrotasks = setImmediate;
const { exit } = process;

/** Serves calls until the judge ends. `failures` returns the unhandled rejections since it was last called. */
export function serveAsyncCalls(
  line: JsonChannel,
  stage: object,
  handlers: readonly string[],
  failures: () => unknown[],
): void {
  const endProcess = (): never => exit(0);
  const channel = {
    send: (message: Message) => line.send(message),
    receive: () => line.receive() as [unknown] | undefined,
    onEnd: endProcess,
  };
  const unreadable = (error: unknown) => error;
  const options = {
    describe: memberNames,
    error: serializeError,
    revived: restoreError,
    unreadable,
    isJudge: false,
    known: 0,
  };
  const peer = new RpcPeer(channel, options);
  peer.exportKnown(stage, handlers);
  peer.exportKnown({ rehearse: runCounterSchedule(stage) }, ['rehearse']);

  let turns = 0;
  /**
   * Whether student code has called the judge since the judge last let it run. The sandbox then pauses early, because
   * the judge may have code to run too.
   */
  let isRequesting = false;
  const endTurn = (turn: number, failed?: () => unknown[]): void => {
    if (turn !== turns) return;
    peer.turnTaken(failed?.());
    next();
  };
  const next = (): void => {
    const kind = peer.nextTurn();
    turns += 1;
    isRequesting = false;
    const turn = turns;
    if (kind === 'moment') runAfterMicrotasks(() => endTurn(turn));
    else scheduleAfterMicrotasks(() => endTurn(turn, failures));
  };
  /** Runs `act` after all callbacks that are ready now, and before those that they trigger. */
  const runAfterMicrotasks = (act: () => void): void => void then.call(resolvedPromise, act);
  peer.onCallEnd = () => {
    if (isRequesting) return;
    isRequesting = true;
    const turn = turns;
    runAfterMicrotasks(() => endTurn(turn));
  };
  next();
}
