import { afterEach, expect, test, vi } from 'vitest';
import { watchLoad } from './load-meter.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

test.each([
  ['an idle computer', { late: 5, running: 0, disk: 0 }, 0],
  ['a slow handler', { late: 300, running: 320, disk: 0 }, 0],
  ['a busy processor', { late: 300, running: 10, disk: 0 }, 1],
  ['a slow disk', { late: 0, running: 0, disk: 200 }, 1],
])('%s', (_name, { late, running, disk }, delays) => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  vi.spyOn(performance, 'now')
    .mockReturnValueOnce(0)
    .mockReturnValue(25 + late);
  vi.spyOn(process, 'cpuUsage').mockReturnValue({ user: running * 1000, system: 0 });
  const onDelay = vi.fn();
  const stop = watchLoad(() => disk, onDelay);
  vi.advanceTimersByTime(100);
  stop();
  expect(onDelay).toHaveBeenCalledTimes(delays);
});
