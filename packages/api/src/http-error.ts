/** Converts errors to HTTP responses with a status and a message. */
import { RequestFailed, RequestRefused, WriteOutcomeUnknown } from '@weekend/client/gateway';

export class HttpError extends Error {
  override name = 'HttpError';
  readonly status: 400 | 404 | 405 | 409 | 413 | 500;
  /** The allowed methods, for status 405. */
  readonly allow: readonly string[];

  constructor(status: HttpError['status'], message: string, allow: readonly string[] = []) {
    super(message);
    this.status = status;
    this.allow = allow;
  }
}

export const badRequest = (message: string): HttpError => new HttpError(400, message);

/** Returns the response for an `HttpError` or a failed request. Throws all other errors again. */
export function errorResponse(error: unknown): Response {
  if (error instanceof HttpError) {
    const headers: Record<string, string> = error.status === 405 ? { Allow: error.allow.join(', ') } : {};
    // The rest of the request's body was not read, so the connection cannot be used again.
    if (error.status === 413) headers.Connection = 'close';
    return new Response(error.message, { status: error.status, headers });
  }
  if (error instanceof RequestRefused) return new Response(error.message, { status: 500 });
  if (error instanceof RequestFailed) return new Response('No cluster leader', { status: 500 });
  if (error instanceof WriteOutcomeUnknown) return new Response(error.message, { status: 500 });
  throw error;
}
