/** Tests which Docker engines get a ✔. */
import { expect, test } from 'vitest';
import { docker } from './tools.ts';

test.each(['20.10.24+dfsg1', '26.1.5', '28.3.2'])(
  'on Linux, engine %s gets a note with the reason',
  async (version) => {
    expect(await docker(async () => version, 'linux')).toMatchObject({
      ok: false,
      needed: false,
      is: expect.stringContaining('local network'),
      mend: expect.stringContaining('28.3.3'),
    });
  },
);

test.each([
  ['linux', '28.3.3'],
  ['linux', '28.3.3+dfsg1'],
  ['linux', '28.10.0'],
  ['linux', '29.0.0'],
  ['darwin', '26.1.5'],
  ['win32', '26.1.5'],
])('on %s, engine %s passes', async (platform, version) => {
  expect(await docker(async () => version, platform)).toMatchObject({ ok: true, is: `version ${version}` });
});
