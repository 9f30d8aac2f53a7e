/** A plain file server. It serves a folder below `/course/`, without special headers. */
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { getMimeType } from 'hono/utils/mime';

export interface FileServer {
  url: string;
  close(): void;
}

export async function serveFolder(folder: string): Promise<FileServer> {
  const server = createServer(async (request, response) => {
    const path = new URL(request.url ?? '', 'http://localhost').pathname.replace(/\/$/, '/index.html');
    const content =
      path.startsWith('/course/') && (await readFile(join(folder, path.slice('/course/'.length))).catch(() => false));
    if (content) response.writeHead(200, { 'Content-Type': getMimeType(path) ?? 'text/plain' }).end(content);
    else response.writeHead(404).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/course/`,
    close: () => server.close().closeAllConnections(),
  };
}
