/** Tests that requests of other users and other pages are refused. They could run or kill programs on the student's machine. */
import { statSync, symlinkSync } from 'node:fs';
import { connect } from 'node:net';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openDesk } from './testing/desk.ts';

const order = JSON.stringify({ kind: 'kill', node: 'n1' });
const killing = { method: 'POST', body: order, headers: { 'content-length': String(order.length) } };

test('the link sets the cookie and removes the token from the address', async () => {
  const { first, askInside } = await openDesk();
  expect(first.status).toBe(303);
  expect(first.headers.location).toBe('/');
  expect(first.headers['set-cookie']?.[0]).toMatch(/; Path=\/; HttpOnly; SameSite=Lax$/);
  expect((await askInside('/')).text).toContain('The page');
});

test('without the cookie, every page, file and command returns 403', async () => {
  const { ask, host } = await openDesk();
  for (const path of ['/', '/assets/app-1a2b.js', '/api/code', '/api/events', '/code/x/y.ts', '/api/cluster'])
    expect((await ask(path)).status, path).toBe(403);
  expect((await ask('/api/cluster', { ...killing, headers: { origin: `http://${host}` } })).status).toBe(403);
});

test('each route of the API refuses the browser’s cookie alone', async () => {
  const { askInside, openAsBrowser, routes, orders } = await openDesk();
  const { cookie, key } = await openAsBrowser();
  const [api, others] = [true, false].map((isApi) => routes.filter(({ path }) => path.startsWith('/api/') === isApi));
  // A browser loads pages and modules without headers of ours. A module's address contains the hash of its content.
  expect(new Set(others?.map(({ path }) => path.replace(/:.*/, '')))).toEqual(
    new Set(['/*', '/', '/code/*', '/code/book/']),
  );
  expect(api?.length).toBeGreaterThan(20);
  for (const { method, path } of api ?? []) {
    const url = path.replace(':stage', 'election').replace(':node', 'n1').replace(':choice', '1').replace(/{.*}/, '');
    for (const spelling of [url, url.replace('/api', '/%61pi'), `/.${url}`])
      for (const headers of [{ cookie }, { cookie, 'weekend-key': cookie.split('=')[1] }] as Record<string, string>[]) {
        const request = method === 'POST' ? { ...killing, headers } : { method: method.replace('ALL', 'GET'), headers };
        expect((await askInside(spelling, request)).status, `${method} ${spelling}`).toBe(403);
      }
  }
  expect(orders).toEqual([]);
  expect((await askInside('/', { headers: { cookie } })).status).toBe(200);
  expect((await askInside('/api/files', { headers: { cookie, 'weekend-key': key } })).status).toBe(200);
});

test('a program that opens the link needs only its cookie, which no browser receives', async () => {
  const { ask, askInside, cookie, token } = await openDesk();
  expect((await askInside('/api/files')).status).toBe(200);
  const asJava = await ask(`/?token=${token}`, { headers: { accept: 'text/html', 'user-agent': 'Java/17' } });
  expect(asJava.headers['set-cookie']?.[0]).toContain(cookie);
  for (const headers of [
    { accept: 'text/html', 'user-agent': 'Mozilla/5.0' },
    { accept: '*/*', 'sec-fetch-site': 'none' },
  ] as Record<string, string>[])
    for (const path of ['/', '/api/files'])
      expect(JSON.stringify(await ask(`${path}?token=${token}`, { headers }))).not.toContain(cookie);
});

test('a wrong token returns 403 and sets no cookie', async () => {
  const { ask, token } = await openDesk();
  for (const wrong of ['', 'x', `${token}x`, token.slice(1), token.toLowerCase().toUpperCase()]) {
    const { status, headers } = await ask(`/?token=${wrong}`);
    expect([status, headers['set-cookie']]).toEqual([403, undefined]);
  }
});

test('a wrong cookie returns 403, and so does the token in its place', async () => {
  const { ask, cookie, token } = await openDesk();
  const [name] = cookie.split('=');
  for (const value of ['', 'x', token])
    expect((await ask('/api/code', { headers: { cookie: `${name}=${value}` } })).status).toBe(403);
});

test('a page of another origin gets 403, although the browser sends the cookie', async () => {
  const { askInside, host, orders } = await openDesk();
  const [, port] = host.split(':');
  const foreign = ['http://evil.example', 'null', `https://${host}`, 'http://127.0.0.1:1', `http://localhost:${port}`];
  for (const origin of foreign) {
    expect((await askInside('/api/code', { headers: { origin } })).status, origin).toBe(403);
    const headers = { ...killing.headers, origin };
    expect((await askInside('/api/cluster', { ...killing, headers })).status, origin).toBe(403);
  }
  expect(orders).toEqual([]);
});

test('a command without an Origin header gets 403, because browsers always send one', async () => {
  const { ask, cookie, orders } = await openDesk();
  for (const method of ['POST', 'PUT', 'DELETE', 'PATCH', 'OPTIONS'])
    expect((await ask('/api/cluster', { ...killing, method, headers: { ...killing.headers, cookie } })).status).toBe(
      403,
    );
  expect(orders).toEqual([]);
});

test('refuses pages on other local ports, which the browser treats as the same site', async () => {
  const { ask, cookie } = await openDesk();
  for (const site of ['same-site', 'cross-site'])
    for (const mode of ['no-cors', 'cors', 'websocket'])
      expect(
        (await ask('/api/code', { headers: { cookie, 'sec-fetch-site': site, 'sec-fetch-mode': mode } })).status,
      ).toBe(403);
});

test('another host name gets 403 (DNS rebinding)', async () => {
  const { askInside, host } = await openDesk();
  const [, port] = host.split(':');
  for (const name of [
    `evil.example:${port}`,
    'localhost.evil.example',
    `0.0.0.0:${port}`,
    `127.0.0.1.evil.example:${port}`,
    '',
  ]) {
    const headers = { host: name, origin: `http://${name}` };
    expect((await askInside('/api/code', { headers })).status, name).toBe(name === '' ? 400 : 403);
  }
  expect(
    (await askInside('/api/code', { headers: { host: `localhost:${port}`, origin: `http://localhost:${port}` } }))
      .status,
  ).toBe(200);
});

test('the pages work through a forwarded port with another number, but not for the pages of a third port', async () => {
  const { askInside } = await openDesk();
  const statusFor = async (origin: string) =>
    (await askInside('/api/code', { headers: { host: 'localhost:9', origin } })).status;
  expect([await statusFor('http://localhost:9'), await statusFor('http://localhost:10')]).toEqual([200, 403]);
});

test('the pages work if an editor forwards the port to https://localhost', async () => {
  const { askInside, host } = await openDesk();
  const forwarded = host.replace('127.0.0.1', 'localhost');
  const headers = { host: forwarded, origin: `https://${forwarded}` };
  expect((await askInside('/api/code', { headers })).status).toBe(200);
  expect((await askInside('/api/code', { headers: { ...headers, origin: 'https://localhost:1' } })).status).toBe(403);
});

test('no path leads out of the folder, in any encoding', async () => {
  const { askInside } = await openDesk();
  const ways = [
    '/../secret.txt',
    '/assets/../../secret.txt',
    '/%2e%2e/secret.txt',
    '/%2E%2E%2Fsecret.txt',
    '/assets/..%2f..%2fsecret.txt',
    '/assets/%252e%252e/%252e%252e/secret.txt',
    '/..%5csecret.txt',
    '/..\\secret.txt',
    '/code/x/../../secret.txt',
    '/code/framework/..%2f..%2fsecret.txt',
    '/%2e%2e/pages-beside/index.html',
    '/index.html%00.js',
    '/%ff',
  ];
  for (const way of ways) {
    const { status, text } = await askInside(way);
    expect([way, [400, 403, 404].includes(status), text.includes('secret')]).toEqual([way, true, false]);
  }
});

test('does not follow a symbolic link out of the folder', async () => {
  const { root, askInside } = await openDesk();
  symlinkSync(join(root, 'secret.txt'), join(root, 'pages/assets/leak.js'));
  symlinkSync(root, join(root, 'pages/assets/out'));
  for (const path of ['/assets/leak.js', '/assets/out/secret.txt', '/assets/out/pages-beside/index.html'])
    expect((await askInside(path)).status, path).toBe(404);
});

test('does not serve code outside the stage, by path, import or symbolic link', async () => {
  const outside = {
    'solutions/03-election/mutants/peeks.ts': `import '../../../secret.ts';\n`,
    'secret.ts': 'export {};\n',
  };
  const { root, write, askInside } = await openDesk(outside);
  symlinkSync(join(root, 'secret.ts'), join(root, 'exercises/03-election/leak.ts'));
  symlinkSync(join(root, 'secret.ts'), join(root, 'solutions/03-election/mutants/leak.ts'));
  write('exercises/03-election/election.ts', `import './leak.ts';\nexport const election = {};\n`);
  const { list, troubles } = JSON.parse((await askInside('/api/code')).text);
  expect(list.election.mine).toBe('');
  expect(troubles).toEqual([expect.objectContaining({ file: 'exercises/03-election/election.ts', line: 1 })]);
  // The server checks a mutant only when the page requests it. So the list contains this mutant, but the server refuses
  // to send it.
  expect(list.election.mutants).toEqual([expect.stringContaining('/mutants/peeks.ts')]);
  expect((await askInside(list.election.mutants[0])).status).toBe(404);
  const hash = list.election.reference.split('/')[2];
  for (const path of ['secret.ts', 'secret.txt', 'packages/raft/src/index.ts', 'solutions/03-election/mutants/leak.ts'])
    expect((await askInside(`/code/${hash}/${path}`)).status, path).toBe(404);
});

test('every response forbids inline scripts, frames, content sniffing and access by other origins', async () => {
  const { ask, askInside } = await openDesk();
  for (const { headers } of [
    await ask('/'),
    await askInside('/'),
    await askInside('/api/code'),
    await askInside('/nowhere'),
  ]) {
    const policy = headers['content-security-policy'];
    expect(policy).toContain("default-src 'none'");
    expect(policy).toContain("script-src 'self';");
    expect(policy).toContain("worker-src 'self';");
    expect(policy).toContain("connect-src 'self';");
    expect(policy).toContain("frame-ancestors 'none'");
    expect(headers['x-content-type-options']).toBe('nosniff');
    expect(headers['access-control-allow-origin']).toBeUndefined();
  }
});

test('listens only on the loopback interface', async () => {
  const { host } = await openDesk();
  const port = Number(host.split(':')[1]);
  const others = Object.values(networkInterfaces())
    .flatMap((each) => each ?? [])
    .filter(({ internal }) => !internal);
  for (const { address, family } of others.filter((each) => each.family === 'IPv4'))
    expect([family, await isAnswered(address, port)]).toEqual([family, false]);
});

test('only the owner can read the state file, and it contains no secret', async () => {
  const { root, token } = await openDesk();
  const file = join(root, '.weekend/workbench.json');
  expect(statSync(file).mode & 0o777).toBe(0o600);
  const { readFileSync } = await import('node:fs');
  expect(readFileSync(file, 'utf8')).not.toContain(token);
});

test('refuses invalid and oversized commands, and commands for anything but a node', async () => {
  const { askInside, orders } = await openDesk();
  const post = (body: string) =>
    askInside('/api/cluster', { method: 'POST', body, headers: { 'content-length': String(body.length) } });
  expect((await post('{')).status).toBe(400);
  expect((await post(JSON.stringify({ kind: 'kill', node: '../../etc' }))).status).toBe(400);
  expect((await post(JSON.stringify({ kind: 'up', nodes: 1e9, runtime: 'process', lineup: 'mine' }))).status).toBe(400);
  expect((await post(JSON.stringify({ kind: 'partition', groups: [['n1'], ['n1']] }))).status).toBe(400);
  expect((await post(' '.repeat(20_000))).status).toBe(413);
  expect(orders).toEqual([]);
  expect((await post(order)).status).toBe(200);
  expect(orders).toEqual([{ kind: 'kill', node: 'n1' }]);
});

test.each(['n1', 'node1', 'node10'])('accepts the commands for %s, and serves its output', async (node) => {
  const { askInside, orders } = await openDesk();
  const commands = [
    ...['kill', 'start', 'pause', 'resume', 'cut-off', 'reconnect'].map((kind) => ({ kind, node })),
    { kind: 'partition', groups: [[node]] },
  ];
  for (const body of [...commands, { kind: 'kill', node: `${node}x` }].map((each) => JSON.stringify(each)))
    await askInside('/api/cluster', { method: 'POST', body, headers: { 'content-length': String(body.length) } });
  expect(orders).toEqual(commands);
  expect((await askInside(`/api/cluster/log/${node}`)).status).toBe(200);
  expect((await askInside(`/api/cluster/log/${node}x`)).status).toBe(404);
});

const isAnswered = (host: string, port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect({ host, port });
    socket.once('connect', () => {
      socket.destroy();
      resolve(true);
    });
    socket.once('error', () => resolve(false));
  });
