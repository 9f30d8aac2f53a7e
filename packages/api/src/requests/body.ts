/** Reads the body of a request, up to a limit. */
import type { IncomingMessage } from 'node:http';
import { badRequest, HttpError } from '../http-error.ts';
import { maxValueBytes } from '../limits.ts';

export function readBody(incoming: IncomingMessage, limit = maxValueBytes): Promise<Buffer> {
  const announced = Number(incoming.headers['content-length'] ?? 0);
  if (announced > limit) return Promise.reject(tooLarge(`${announced} bytes`, limit));
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let bytes = 0;
    incoming.on('data', (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes > limit) reject(tooLarge(`${bytes} bytes or more`, limit));
      else chunks.push(chunk);
    });
    incoming.on('end', () => resolve(Buffer.concat(chunks)));
    incoming.on('error', () => reject(badRequest('The connection ended before the complete body arrived')));
  });
}

/** OpenTofu splits its state when it reads the words "too large". The rest of the body is not read, so the connection closes. */
const tooLarge = (size: string, limit: number): HttpError =>
  new HttpError(413, `Request body too large: ${size}. Expected: at most ${limit}.`, { Connection: 'close' });
