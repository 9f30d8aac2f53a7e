/** Reads the log of a container, or follows it until a signal is aborted. */
import { PassThrough, type Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { setTimeout as pause } from 'node:timers/promises';
import type Docker from 'dockerode';
import { type EngineError, ignoreNotFound, toDockerError } from './errors.ts';

const bothStreams = { stdout: true, stderr: true } as const;

/** The time between two checks of a stopped container, in milliseconds. */
const interval = 500;

/** Returns the log in pieces. `tail`: the number of lines at its end. Docker counts each 16 kB of a longer line as a line. */
export async function* readLog(container: Docker.Container, tail: number | 'all'): AsyncGenerator<string> {
  // `container.logs` would collect the whole response in memory.
  const request = { path: `/containers/${container.id}/logs?`, method: 'GET', isStream: true };
  const stream = await new Promise<Readable>((resolve, reject) =>
    container.modem.dial(
      { ...request, options: { ...bothStreams, tail }, statusCodes: { 200: true } },
      (error: Error | null, response: unknown) => (error ? reject(error) : resolve(response as Readable)),
    ),
  )
    .catch(ignoreNotFound)
    .catch(toDockerError);
  // The user may have removed the container.
  if (!stream) return;

  const text = new PassThrough({ encoding: 'utf8' }).on('drain', () => stream.resume());
  container.modem.demuxStream(stream, text, text);
  stream.on('data', () => text.writableNeedDrain && stream.pause());
  stream.on('end', () => text.end()).on('error', (error) => text.destroy(error));
  yield* text;
}

/** Continues after each restart. If `container` was opened by its name, also continues with a new container of that name. */
export async function followLog(
  docker: Docker,
  container: Docker.Container,
  write: (text: string) => void,
  abortSignal: AbortSignal,
): Promise<void> {
  const text = new PassThrough({ encoding: 'utf8' }).on('data', write);
  let printedRun = '';
  // Podman's timestamps can be whole seconds, so lines of two runs can have the same time.
  let newest = { time: 0, lineCount: 0 };

  async function printNewRun(): Promise<void> {
    const { StartedAt } = (await container.inspect({ abortSignal })).State;
    if (StartedAt === printedRun) return;
    // Docker sends the lines of the earlier runs again.
    const printed = { ...newest };
    const lines = new PassThrough({ objectMode: true }).on('data', (line: Buffer) => {
      const space = line.indexOf(' ');
      const time = Date.parse(line.toString('utf8', 0, space));
      if (time < printed.time || (time === printed.time && printed.lineCount-- > 0)) return;
      text.write(line.subarray(space + 1));
      if (time > newest.time) newest = { time, lineCount: 0 };
      if (time === newest.time) newest.lineCount++;
    });
    const stream = await container.logs({ ...bothStreams, follow: true, timestamps: true, abortSignal });
    docker.modem.demuxStream(stream, lines, lines);
    await finished(stream);
    printedRun = StartedAt;
  }

  while (!abortSignal.aborted) {
    await printNewRun().catch(ignoreInterruption);
    await pause(interval, undefined, { signal: abortSignal }).catch(ignoreInterruption);
  }
}

/** Ignores an aborted signal, a lost connection, and a container that is missing (404) or is being removed (409). */
function ignoreInterruption(error: EngineError): void {
  if (![undefined, 404, 409].includes(error.statusCode)) toDockerError(error);
}

/**
 * Removes Docker's frame headers, which mix stdout and stderr in one stream. A header has one byte for the stream, three zero
 * bytes and four bytes for the length. `only` leaves out the other stream.
 */
export function textIn(multiplexed: Buffer, only?: 'stdout' | 'stderr'): string {
  const heading = 8;
  const texts: Buffer[] = [];
  for (let at = 0; at + heading <= multiplexed.length;) {
    const end = at + heading + multiplexed.readUInt32BE(at + 4);
    const stream = multiplexed[at] === 2 ? 'stderr' : 'stdout';
    if (!only || stream === only) texts.push(multiplexed.subarray(at + heading, end));
    at = end;
  }
  return Buffer.concat(texts).toString('utf8');
}
