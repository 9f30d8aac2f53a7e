/** The routes of the editor. */
import type { HttpBindings } from '@hono/node-server';
import type { Hono } from 'hono';
import { requireKey, type Secrets } from '../http/guard.ts';
import { parseDraft } from './kept-texts.ts';
import { maxFileBytes } from './source-path.ts';
import type { StudentFiles } from './student-files.ts';
import type { WriteRequest } from './types.ts';

/** Leaves room for the escapes of JSON. */
const maxBodyBytes = 3 * maxFileBytes;

export function addEditor(app: Hono<{ Bindings: HttpBindings }>, files: StudentFiles, secrets: Secrets): void {
  app.get('/api/files', (c) => c.json(files.list()));
  app.get('/api/versions/:path{.+}', (c) => c.json(files.versions(c.req.param('path'))));
  app.put('/api/files/:path{.+}', requireKey(secrets), async (c) => {
    if (Number(c.req.header('content-length') ?? Infinity) > maxBodyBytes) return c.json({ error: 'too-large' }, 413);
    const request = parseRequest(await c.req.json().catch(() => undefined));
    if (!request) return c.json({ error: 'failed' }, 400);
    const result = files.write(c.req.param('path'), request);
    return c.json(result, result.error ? 409 : 200);
  });
}

function parseRequest(body: unknown): WriteRequest | undefined {
  const draft = parseDraft(body);
  const { kind, replaces } = Object(body);
  const isAction = kind === 'store' || kind === 'discard' || (kind === 'save' && typeof replaces === 'string');
  return draft && isAction ? { ...draft, kind, replaces } : undefined;
}
