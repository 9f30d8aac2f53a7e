/** Tests that a node refuses the requests of foreign web pages, and no others. */
import { once } from 'node:events';
import { get } from 'node:http';
import { expect, test } from 'vitest';
import { startTestCluster } from '../testing/cluster.ts';

test('a browser needs the name and the origin of the node; other programs need neither', async () => {
  const at = (await startTestCluster({ size: 1 })).at('n1');
  const browser = { 'user-agent': 'Mozilla/5.0 (X11; Linux x86_64)' };
  const cases: [Record<string, string>, number][] = [
    [{ host: 'store.example' }, 200],
    [{ host: 'store.example', 'user-agent': 'node', 'sec-fetch-mode': 'cors' }, 200],
    [{ ...browser, origin: `http://${at}` }, 200],
    [{ ...browser, host: '[::1]:8080' }, 200],
    [{ ...browser, host: 'localhost:8080', 'sec-fetch-site': 'same-site', 'sec-fetch-dest': 'document' }, 200],
    [{ ...browser, host: 'page.example' }, 403],
    [{ host: 'page.example', origin: 'http://page.example' }, 403],
    [{ origin: 'http://page.example' }, 403],
    [{ origin: 'null' }, 403],
    [{ 'sec-fetch-site': 'cross-site', 'sec-fetch-dest': 'script' }, 403],
  ];
  for (const [headers, status] of cases) {
    const [response] = await once(get(`http://${at}/v1/kv/?keys&stale`, { headers }), 'response');
    expect(response.resume().statusCode, JSON.stringify(headers)).toBe(status);
  }
});
