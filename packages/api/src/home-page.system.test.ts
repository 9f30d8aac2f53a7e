import { once } from 'node:events';
import { get } from 'node:http';
import { text } from 'node:stream/consumers';
import type { StateSummary } from '@weekend/process';
import { expect, test } from 'vitest';
import { startTestCluster } from '../testing/cluster.ts';
import { formatIntroduction } from './home-page.ts';

test('/ names the node and the leader, and has commands for the address that the client has used', async () => {
  const at = (await startTestCluster({ size: 1 })).at('n1');
  async function readHome(host: string): Promise<string> {
    const [response] = await once(get(`http://${at}/`, { headers: { host } }), 'response');
    return text(response);
  }
  const [putUrl = '', getUrl = ''] = (await readHome(at)).match(/http:[^"]+/g) ?? [];
  await fetch(putUrl, { method: 'PUT', body: 'hello' });
  expect(await (await fetch(getUrl)).text()).toBe('hello');
  expect(await readHome(at)).toMatch(/^This is n1.*The leader of term \d+ is n1.*weekend workbench/s);
  expect(await readHome('[::1]:9')).toContain('"http://[::1]:9/v1/kv/greeting"');
  expect(await readHome('$(date)')).toContain('"http://HOST:PORT/v1/kv/greeting"');
});

test.each<StateSummary>([{}, { term: 3, leader: null }])('a node without a leader says so: %o', (state) => {
  expect(formatIntroduction(state, 'http://localhost')).toContain('It knows no leader.');
});
