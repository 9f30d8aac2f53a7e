/**
 * Finds the line of an endless loop. The signal SIGUSR1 opens Node's debugger on a local port, even while JavaScript is
 * running, and the debugger returns the stack. Correct submissions are not slowed down.
 */
import type { ChildProcess } from 'node:child_process';
import type { Readable } from 'node:stream';
import { usageOf } from './usage.ts';

/** Returns the stack of a child that was started with `debuggerFlag`, or an empty array if it cannot be read in time. */
export async function findEndlessLoop(child: ChildProcess): Promise<readonly string[]> {
  if (process.platform === 'win32') return [];
  const giveUp = AbortSignal.timeout(usageOf(child.pid as number)?.isSleeping ? sleepingTimeoutMs : timeoutMs);
  const noFrames = new Promise<string[]>((resolve) => giveUp.addEventListener('abort', () => resolve([])));
  return Promise.race([noFrames, stackOf(child)]).catch(() => []);
}

/** Lets the debugger use any free port, so that two grades can run at the same time. */
export const debuggerFlag = '--inspect-port=127.0.0.1:0';

/** On a busy computer, the debugger needs several seconds to start. */
const timeoutMs = 20_000;

/** A sleeping process runs no JavaScript, so the debugger may never pause it. */
const sleepingTimeoutMs = 2000;

async function stackOf(child: ChildProcess): Promise<string[]> {
  const address = addressIn(child.stderr as Readable);
  child.kill('SIGUSR1');
  const socket = new WebSocket(await address);
  try {
    return await paused(socket);
  } finally {
    socket.close();
  }
}

function addressIn(stderr: Readable): Promise<string> {
  return new Promise((resolve) => {
    let text = '';
    stderr.on('data', (more: string) => {
      text += more;
      const address = /listening on (ws:\S+)/.exec(text)?.[1];
      if (address) resolve(address);
    });
  });
}

/** The part of the debugger's protocol that this file uses. */
type Reply =
  | { method: 'Debugger.scriptParsed'; params: { scriptId: string; url: string } }
  | { method: 'Debugger.paused'; params: { callFrames: Frame[] } };

interface Frame {
  functionName: string;
  /** Line and column numbers start at 0. */
  location: { scriptId: string; lineNumber: number; columnNumber: number };
}

function paused(socket: WebSocket): Promise<string[]> {
  const urls: Record<string, string> = {};
  return new Promise((resolve, reject) => {
    socket.onerror = () => reject(new Error('Cannot ask the debugger: it closed the connection'));
    socket.onopen = () => {
      for (const [id, method] of ['Debugger.enable', 'Debugger.pause'].entries())
        socket.send(JSON.stringify({ id, method }));
    };
    socket.onmessage = ({ data }) => {
      const { method, params }: Reply = JSON.parse(String(data));
      if (method === 'Debugger.scriptParsed') urls[params.scriptId] = params.url;
      if (method === 'Debugger.paused') resolve(params.callFrames.map((frame) => formatFrame(frame, urls)));
    };
  });
}

function formatFrame({ functionName, location }: Frame, urls: Record<string, string>): string {
  const place = `${urls[location.scriptId]}:${location.lineNumber + 1}:${location.columnNumber + 1}`;
  return functionName === '' ? `at ${place}` : `at ${functionName} (${place})`;
}
