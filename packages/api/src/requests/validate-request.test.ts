/** Tests that all valid requests reach a handler, and no invalid ones. */
import type { ClientOperation } from '@weekend/raft';
import { expect, test } from 'vitest';
import { validateRequest } from './validate-request.ts';

const id = { session: 's', seq: 1 };
const request = (ask: unknown) => ({ kind: 'Request', id, ask });

test.each<ClientOperation>([
  { kind: 'put', key: 'k', value: '\0ÿ"', flags: 0 },
  { kind: 'put', key: 'k'.repeat(1_024), value: 'x'.repeat(512 * 1024), flags: 2 ** 53 - 1, cas: 0 },
  { kind: 'delete', key: 'k' },
  { kind: 'delete', key: 'k', cas: 4 },
  { kind: 'delete-tree', prefix: '' },
  { kind: 'get', key: '鍵', mode: 'stale' },
  { kind: 'list', prefix: '', mode: 'consistent' },
])('%#: a valid request passes unchanged', (ask) => {
  expect(validateRequest(request(ask))).toEqual({ kind: 'request', request: request(ask) });
});

test('removes unknown fields', () => {
  const ask = { kind: 'get', key: 'k', mode: 'default' };
  const message = { ...request({ ...ask, more: 'x' }), id: { ...id, more: 'x' }, more: 'x' };
  expect(validateRequest(message)).toEqual({ kind: 'request', request: request(ask) });
});

const put = { kind: 'put', key: 'k', value: 'v', flags: 0 };

test.each([
  [{ ...put, key: '' }, 'Missing key name'],
  [{ ...put, key: 7 }, 'its key is not text'],
  [{ ...put, key: '鍵'.repeat(400) }, 'its key has 1200 bytes. Expected: at most 1024'],
  [{ ...put, value: '鍵' }, 'its value is not text of one byte a character'],
  [{ ...put, value: 'x'.repeat(600_000) }, 'its value has 600000 bytes. Expected: at most 524288'],
  [{ ...put, flags: 1.5 }, 'its flags is not a whole number from 0 to 9007199254740991'],
  [{ ...put, cas: -1 }, 'its cas is not a whole number from 0 to 9007199254740991'],
  [{ kind: 'get', key: 'k', mode: 'fresh' }, 'there is no mode "fresh"'],
  [{ kind: 'list', prefix: null, mode: 'stale' }, 'its key is not text'],
  [{ kind: { toString: 1 } }, 'there is no "object"'],
  [{ kind: 'no-op' }, 'there is no "no-op"'],
])('%#: an invalid request is refused with an error message', (ask, message) => {
  expect(validateRequest(request(ask))).toEqual({ kind: 'refused', id, why: message });
});

test.each([
  null,
  7,
  {},
  { kind: 'Reply' },
  { ...request(put), id: null },
  { ...request(put), id: { session: 7, seq: 1 } },
])('%#: returns undefined for data that is not a request', (message) =>
  expect(validateRequest(message)).toBeUndefined(),
);
