/** Tests `cluster logs --follow` with a mock of a container. */
import { Readable } from 'node:stream';
import Docker from 'dockerode';
import { expect, test, vi } from 'vitest';
import { CommandRefused } from '../errors.ts';
import { followLog, readLog } from './log-stream.ts';

function createFrame(time: string, text: string): Buffer {
  const line = Buffer.from(`2026-01-01T00:00:${time} ${text}\n`);
  return Buffer.concat([Buffer.from([1, 0, 0, 0, 0, 0, 0, line.length]), line]);
}

const engineError = (statusCode: number): Error => Object.assign(new Error('refused'), { statusCode });

/** Returns the output up to the line "end". */
async function follow(container: object): Promise<string> {
  const stop = new AbortController();
  let output = '';
  const write = (text: string): void => {
    output += text;
    if (output.endsWith('end\n')) stop.abort();
  };
  await followLog(new Docker(), container as Docker.Container, write, stop.signal);
  return output;
}

test.each(['00.00000000#Z', '0#.662732000Z', '0#Z', '00+09:00', '00.#+09:00'])(
  'with the seconds %s, the log continues after a restart, and each line appears once',
  async (form) => {
    const frame = (order: number, text: string): Buffer => createFrame(form.replace('#', String(order)), text);
    // Docker reads stdout and stderr separately, so the times are not sorted.
    const firstRun = [frame(2, '起動'), frame(1, 'crash')];
    const inspect = vi
      .fn()
      .mockResolvedValueOnce({ State: { StartedAt: 'first' } })
      .mockRejectedValueOnce(engineError(404))
      .mockResolvedValue({ State: { StartedAt: 'second' } });
    const logs = vi
      .fn()
      .mockResolvedValueOnce(Readable.from(firstRun))
      .mockResolvedValueOnce(Readable.from([...firstRun, frame(3, '起動'), frame(4, 'end')]));
    expect(await follow({ inspect, logs })).toBe('起動\ncrash\n起動\nend\n');
  },
);

test('an error of the engine ends the log', async () => {
  await expect(follow({ inspect: () => Promise.reject(engineError(500)) })).rejects.toThrow('refused');
});

test('a log that the engine cannot read gives its reason as an error for the user', async () => {
  const dial = (_: object, done: (error: Error) => void): void => done(engineError(501));
  const container = { modem: { dial } } as unknown as Docker.Container;
  await expect(readLog(container, 'all').next()).rejects.toThrow(new CommandRefused('Docker reported "refused"'));
});
