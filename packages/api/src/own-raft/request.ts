/** Checks a `Request` of stage 99 that a client has written. */
import { badRequest } from '../http-error.ts';

export type Message = Record<string, unknown> & { kind: string };

/** Throws if the message does not fit the type `Request`. The student's code relies on that type. */
export function checkRequest({ client, seq, key, op, value }: Message): void {
  const rules = {
    '"client" is a number': Number.isFinite(client),
    '"seq" is a whole number from 1 on': Number.isSafeInteger(seq) && Number(seq) >= 1,
    '"key" is a string': typeof key === 'string',
    '"op" is "get", "put" or "append"': op === 'get' || op === 'put' || op === 'append',
    '"value" is a string': op === 'get' || typeof value === 'string',
  };
  const broken = Object.entries(rules).find(([, holds]) => !holds);
  if (broken) throw badRequest(`Cannot read the Request. Expected: its field ${broken[0]}.\n`);
}
