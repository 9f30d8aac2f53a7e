import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';

test('requests to this computer bypass the proxy', () => {
  const client = `
    const http = require('node:http');
    require('./bypass-proxy.ts').bypassProxy();
    const server = http.createServer((_, response) => response.end()).listen(0, '127.0.0.1', () => {
      const url = 'http://127.0.0.1:' + server.address().port;
      http.get(url, async ({ statusCode }) => {
        console.log(statusCode, (await fetch(url)).status);
        process.exit();
      });
    });`;
  const withProxy = `
    const proxy = net.createServer((socket) => socket.end('HTTP/1.1 502 Proxy\\r\\n\\r\\n')).listen(0, '127.0.0.1', () => {
      const env = { NODE_USE_ENV_PROXY: '1', http_proxy: 'http://127.0.0.1:' + proxy.address().port };
      child_process.spawn(process.execPath, ['-e', process.argv[1]], { env, stdio: 'inherit' }).on('exit', process.exit);
    });`;
  const output = execFileSync(process.execPath, ['-e', withProxy, client], {
    cwd: import.meta.dirname,
    encoding: 'utf8',
  });
  expect(output).toBe('200 200\n');
});
