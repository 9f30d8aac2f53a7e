/** The routes of the board for students and for the mentor. */
import { readFileSync } from 'node:fs';
import { getConnInfo } from '@hono/node-server/conninfo';
import { type Context, Hono } from 'hono';
import { bodyLimit } from 'hono/body-limit';
import { getCookie, setCookie } from 'hono/cookie';
import { secureHeaders } from 'hono/secure-headers';
import { streamSSE } from 'hono/streaming';
import { createJoinProof, isEqualSecret, isPublicKey, isSignedBy } from './identity.ts';
import type { Journal } from './journal.ts';
import { toBoardView } from './members.ts';
import { type PageLanguage, pageTexts } from './page-texts.ts';
import { createRateLimiter } from './rate-limit.ts';
import type { Refusal } from './refusal.ts';
import { type Curriculum, isRecord, parseJson, parseName, parseReport } from './report.ts';

export interface RouteOptions {
  id: string;
  code: string;
  mentorKey: string;
  journal: Journal;
  curriculum: Curriculum;
  language: PageLanguage;
  now: () => number;
}

/** Rate limits. They are higher than a class needs, and low enough to protect the board. */
const requestLimit = { burst: 120, perSecond: 10 };
const joinLimit = { burst: 60, perSecond: 1 };
const maxMembers = 500;
const maxBodyBytes = 16 * 1024;

export function createRoutes({ id, code, mentorKey, journal, curriculum, language, now }: RouteOptions): {
  app: Hono;
  end: () => void;
} {
  const app = new Hono();
  const mayAsk = createRateLimiter(requestLimit);
  const mayJoin = createRateLimiter(joinLimit);
  const watching = new Set<() => void>();
  const show = (): void => {
    for (const wake of watching) wake();
  };

  app.use(secureHeaders({ contentSecurityPolicy: policy, referrerPolicy: 'no-referrer' }));
  app.use(async (c, next) => {
    if (mayAsk.take(clientAddress(c))) await next();
    else c.res = refused(c, 429, 'too many requests from this machine. Wait one second', { id: 'too-many-requests' });
  });
  app.use('/api/*', bodyLimit({ maxSize: maxBodyBytes, onError: (c) => refused(c, 413, 'the request is too long') }));

  app.get('/api/board', (c) => c.json({ board: id }));

  app.post('/api/join', async (c) => {
    if (!mayJoin.take(clientAddress(c)))
      return refused(c, 429, 'too many students joined from this machine. Wait one minute', { id: 'too-many-joins' });
    const request = parseJson(await c.req.text());
    if (!isRecord(request) || !isPublicKey(request.publicKey) || typeof request.proof !== 'string')
      return refused(c, 400, 'a request to join needs a name, a public key and a proof');
    const name = parseName(request.name);
    if (name === undefined || name !== request.name)
      return refused(c, 400, 'a name has 1 to 30 characters on one line', { id: 'invalid-name' });
    if (!isEqualSecret(request.proof, createJoinProof(code, id, name, request.publicKey)))
      return refused(c, 403, 'the code is wrong', { id: 'wrong-code' });
    if (journal.register.size >= maxMembers && !journal.register.has(request.publicKey))
      return refused(c, 403, `the board is full: ${maxMembers} have joined`, { id: 'full', count: maxMembers });
    journal.enter({ kind: 'joined', at: now(), publicKey: request.publicKey, name });
    show();
    return c.json({ name });
  });

  app.post('/api/report', async (c) => {
    const request = parseJson(await c.req.text());
    if (!isRecord(request) || typeof request.report !== 'string' || typeof request.signature !== 'string')
      return refused(c, 400, 'a report needs a public key and a signature');
    const { publicKey, report: text, signature } = request;
    if (!isPublicKey(publicKey) || !journal.register.has(publicKey))
      return refused(c, 403, 'this student has not joined yet', { id: 'not-joined' });
    if (!isSignedBy(publicKey, text, signature)) return refused(c, 403, 'the signature is wrong');
    const report = parseReport(text, curriculum);
    if (typeof report === 'string') return refused(c, 400, report);
    if (journal.enter({ kind: 'reported', at: now(), publicKey, report })) show();
    return c.json({});
  });

  app.get('/', (c) => {
    const key = c.req.query('key');
    if (key !== undefined && isEqualSecret(key, mentorKey)) {
      setCookie(c, cookie, mentorKey, { httpOnly: true, sameSite: 'Strict', path: '/' });
      // Returns the page instead of a redirect: after a link from another site, the browser would not send a
      // `SameSite=Strict` cookie with the redirected request.
      return c.html(staticFile('index.html'));
    }
    return isMentor(c)
      ? c.html(staticFile('index.html'))
      : refused(c, 403, 'only the link of the mentor opens this page');
  });
  app.get('/board.js', (c) =>
    c.body(staticFile('board.js'), 200, { 'content-type': 'text/javascript; charset=utf-8' }),
  );
  app.get('/texts.json', (c) => c.json(pageTexts[language]));
  app.get('/board.css', (c) => c.body(staticFile('board.css'), 200, { 'content-type': 'text/css; charset=utf-8' }));

  app.get('/events', (c) => {
    if (!isMentor(c)) return refused(c, 403, 'only the link of the mentor opens this page');
    return streamSSE(c, async (stream) => {
      let wake = (): void => {};
      const again = (): void => wake();
      watching.add(again);
      stream.onAbort(() => {
        watching.delete(again);
        again();
      });
      while (!stream.aborted && watching.has(again)) {
        const woken = new Promise<void>((resolve) => {
          wake = resolve;
        });
        await stream.writeSSE({ data: JSON.stringify(toBoardView(journal.register, curriculum, now())) });
        await woken;
      }
    });
  });

  app.post('/api/remove', async (c) => {
    const request = parseJson(await c.req.text());
    if (!isMentor(c) || !isOurPage(c)) return refused(c, 403, 'only the mentor can remove a student');
    if (!isRecord(request) || !isPublicKey(request.publicKey))
      return refused(c, 400, 'a request to remove a student needs a public key');
    journal.enter({ kind: 'removed', at: now(), publicKey: request.publicKey });
    show();
    return c.json({});
  });

  const isMentor = (c: Context): boolean => isEqualSecret(getCookie(c, cookie) ?? '', mentorKey);

  const end = (): void => {
    const all = [...watching];
    watching.clear();
    for (const wake of all) wake();
  };
  return { app, end };
}

const cookie = 'mentor';

const policy = {
  defaultSrc: ["'none'"],
  scriptSrc: ["'self'"],
  styleSrc: ["'self'"],
  imgSrc: ['data:'],
  connectSrc: ["'self'"],
  frameAncestors: ["'none'"],
  baseUri: ["'none'"],
  formAction: ["'none'"],
};

const clientAddress = (c: Context): string => getConnInfo(c).remote.address ?? '';

/** Returns whether the request comes from the board's own page. Pages of other sites have a different Origin. */
const isOurPage = (c: Context): boolean => c.req.header('origin') === new URL(c.req.url).origin;

/** Returns an error response. Clients of earlier releases read only the English text in `refused`. */
const refused = (c: Context, status: 400 | 403 | 413 | 429, why: string, reason?: Refusal): Response =>
  c.json({ refused: why, reason }, status);

const staticFile = (name: string): string => readFileSync(new URL(`../page/${name}`, import.meta.url), 'utf8');
