import { expect, test, vi } from 'vitest';
import { askMember } from './control.ts';
import { event } from './requests.ts';

vi.mock('./control.ts', () => ({ askMember: vi.fn(async () => ({ reply: null })) }));
vi.mock('@weekend/workshop/terminal/output');

test('an event of 512 encoded bytes is sent, and a larger one is refused', async () => {
  // The payload has 476 bytes. The name and the encoding add 36 bytes.
  const payload = 'é'.repeat(238);
  await expect(event('deploy', `${payload}x`, { name: 'student' })).rejects.toThrow('513 bytes, and Serf allows 512');
  await event('deploy', payload, { name: 'student' });
  expect(askMember).toHaveBeenCalledExactlyOnceWith('student', { kind: 'event', name: 'deploy', payload });
});
