/** Draws HTTP requests from the grammar of each field. Some are invalid. None of them may harm the cluster. */
import type { Random } from '@weekend/simulator';

export type HttpRequest = [method: string, path: string, body?: string];

const verbs =
  'set cas lock unlock get get-or-empty get-tree check-index check-session check-not-exists delete delete-tree delete-cas'.split(
    ' ',
  );
const keys = ['x/a', 'x/a/b', 'x/c'];

export const transactionOf = (...operations: object[]): HttpRequest => [
  'PUT',
  '/v1/txn',
  JSON.stringify(operations.map((KV) => ({ KV }))),
];

export function randomTransaction(random: Random, Session: string): HttpRequest {
  const operation = () => ({
    Verb: random.pick(verbs),
    Key: random.pick(keys),
    Value: btoa(random.pick(['', 'a', '\0\xff'])),
    Index: random.pick([0, randomNumber(random)]),
    Flags: randomNumber(random),
    Session,
  });
  return transactionOf(...Array.from({ length: random.below(4) }, operation));
}

export function randomNewSession(random: Random): HttpRequest {
  const TTL = random.pick([undefined, '10s', `10.${random.below(10_000)}s`, randomDuration(random)]);
  const LockDelay = random.pick([undefined, '0s', '300ms', randomNumber(random), randomDuration(random)]);
  return [
    'PUT',
    '/v1/session/create',
    JSON.stringify({ TTL, LockDelay, Behavior: random.pick(['release', 'delete']) }),
  ];
}

export function randomKeyRequest(random: Random): HttpRequest {
  const path = `/v1/kv/${random.pick(keys)}`;
  const number = randomNumber(random);
  return random.pick<HttpRequest>([
    ['DELETE', path + random.pick(['', '?recurse', `?cas=${number}`])],
    ['PUT', `${path}?flags=${number}${random.pick(['', '&cas=0'])}`, 'é'],
    ['GET', `${path}?${random.pick(['stale', 'recurse', 'keys', 'raw', `index=${number}&wait=200ms`])}`],
  ]);
}

const randomNumber = (random: Random): number => random.below(10 ** random.below(21));

const randomDuration = (random: Random): string =>
  random.below(31) + random.pick(['', `.${random.below(100)}`]) + random.pick(['ns', 'us', 'ms', 's', 'm', 'h']);
