import { expect, onTestFinished, test, vi } from 'vitest';
import { realClock } from './clock.ts';

test('a change of the system’s time does not move the clock of promises, sessions and lock delays', () => {
  const spies = [vi.spyOn(performance, 'now').mockReturnValue(5), vi.spyOn(Date, 'now').mockReturnValue(0)];
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
  });
  const before = realClock();
  spies[1]?.mockReturnValue(3_600_000);
  expect(realClock()).toBe(before);
});
