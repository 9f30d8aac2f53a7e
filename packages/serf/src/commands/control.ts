/**
 * Lets commands such as `weekend gossip members` talk to a running member, over a socket in the student's workspace
 * that only this user can open. Each connection carries one JSON request and one JSON reply.
 * A line break ends the request, because a named pipe on Windows cannot be closed in only one direction.
 */
import { once } from 'node:events';
import { mkdirSync, rmSync } from 'node:fs';
import { connect, createServer, type Server } from 'node:net';
import { join, relative } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';

export type ControlRequest =
  | { kind: 'members' }
  | { kind: 'event'; name: string; payload: string }
  | { kind: 'rtt'; first: string; second: string }
  | { kind: 'leave' };

const folder = join(workspacePaths.home, 'gossip');

/** Answers the requests of other commands. No other member with this name may be running. */
export async function serveControl(name: string, reply: (request: ControlRequest) => unknown): Promise<Server> {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  // Removes the socket of a member that was killed.
  if (process.platform !== 'win32') rmSync(socketPath(name), { force: true });
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    createInterface(socket)
      .on('error', () => {})
      .once('line', async (line) => {
        const request = JSON.parse(line) as ControlRequest | null;
        socket.end(JSON.stringify((request && (await reply(request))) ?? null));
      });
    socket.on('error', () => {});
  });
  await once(server.listen(socketPath(name)), 'listening');
  return server;
}

/** Sends a request to the member. Returns `undefined` if no member with this name is running. */
export async function askMember<Reply>(
  name: string,
  request: ControlRequest | null,
): Promise<{ reply: Reply } | undefined> {
  const socket = connect(socketPath(name));
  socket.write(`${JSON.stringify(request)}\n`);
  try {
    return { reply: JSON.parse(await text(socket)) as Reply };
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ECONNREFUSED') return undefined;
    throw error;
  }
}

export const isRunning = async (name: string): Promise<boolean> => (await askMember(name, null)) !== undefined;

/**
 * Returns the socket's path, relative if that is shorter, because the system limits it to about 100 characters. Windows uses
 * named pipes instead.
 */
function socketPath(name: string): string {
  const file = join(folder, `${name}.sock`);
  if (process.platform === 'win32') return join('\\\\.\\pipe', file);
  const fromHere = relative(process.cwd(), file);
  return fromHere.length < file.length ? fromHere : file;
}
