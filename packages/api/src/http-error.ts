/** Converts errors to HTTP responses with a status and a message. */
import {
  RequestFailed,
  RequestNotSupported,
  RequestRefused,
  StoreIsFull,
  WriteOutcomeUnknown,
} from '@weekend/client/gateway';
import { type HeaderFields, type RawResponse, textResponse } from './routes/responses.ts';

export class HttpError extends Error {
  override name = 'HttpError';
  readonly status: 400 | 404 | 405 | 409 | 413 | 429 | 500 | 501;
  readonly headers: HeaderFields;

  constructor(status: HttpError['status'], message: string, headers: HeaderFields = {}) {
    super(message);
    this.status = status;
    this.headers = headers;
  }
}

export const badRequest = (message: string): HttpError => new HttpError(400, message);

export const tooBusy = (): HttpError =>
  new HttpError(429, 'Too many large reads are waiting on this node. Try again later, or read fewer keys.', {
    'Retry-After': '1',
  });

/** The response to an error in the API's own code. */
export const internalErrorText = 'Internal server error. The log of the node has the details.';

/** Returns the response for an error. Logs unexpected errors. */
export function errorResponse(error: unknown): RawResponse {
  if (error instanceof HttpError) return textResponse(error.status, error.message, error.headers);
  if (error instanceof RequestNotSupported) return textResponse(501, error.message);
  if (error instanceof StoreIsFull) return textResponse(507, error.message);
  if (error instanceof RequestRefused || error instanceof WriteOutcomeUnknown) return textResponse(500, error.message);
  if (error instanceof RequestFailed) return textResponse(500, 'No cluster leader');
  console.error(error);
  return textResponse(500, internalErrorText);
}
