/** Lists the requests that the comparison with Consul sends. Each group starts without keys and sessions. */
import { type RequestLine, transaction } from './comparison.ts';

const words = (text: string): string[] => text.split(' ');

export const oddKeys = [
  ...words(
    'a a/ a/b a/b/c a/c ab a- a.b A Z 10 9 a+b % ? # & = ; \\ " <b> ~ ... __proto__ é 鍵 鍵/一 ～ ｱ 😀 a/😀 a/～',
  ),
  ...['a b', ' ', 'e\u0301', 'v1/kv/a'],
];

export const keyPath = (key: string): string => `kv/${encodeURIComponent(key).replaceAll('%2F', '/')}`;

export const durations = words(
  '10s 1m 1m30s 1.5h .5m 20.s +15s 0 0s -0 015s 24h 10000ms 16.1s 20000000us 20000000µs 20000000μs 10s10s',
);
const invalidDurations = words('10 s . .s 1d 1S 1e3s --1s 1s- 1m-1s 1,5s 1..s 9999999h');

const parameters = words(
  'shiny cached dc= dc=dc1 token=x ns= ns=x pretty pretty=false index= index=0 index=1 index=x index=-1 index=%2B1 wait= wait=x ' +
    'stale stale=false consistent stale&consistent cached&consistent leader max_stale=5s max_stale= max_stale=x ' +
    'max_stale=1s&consistent max_stale=0s&consistent raw raw=0 recurse=false raw&recurse keys keys&raw keys&recurse keys&separator= ' +
    'separator=/ flags=007 flags=1&flags=2 cas=0 cas=18446744073709551615 recurse&cas=0 & =x RAW',
);

const routes = words(
  'kv/a txn session/create session/list session/info/x session/renew/x session/destroy/x session/node/n1 status/leader status/peers ' +
    'agent/self agent/members catalog/nodes catalog/datacenters health/service/consul coordinate/nodes operator/raft/configuration',
);

export const equalCases: Record<string, RequestLine[]> = {
  'odd keys and their order': [
    ...oddKeys.flatMap((key) => [`PUT ${keyPath(key)} ${key}`, `GET ${keyPath(key)}`, `GET ${keyPath(key)}?raw`]),
    ...words('?keys ?recurse a?keys a/?recurse a+b a%2Fb %61 ?keys&seperator=/ x?keys').map((rest) => `GET kv/${rest}`),
    ...words('/ b /b 😀').map((separator) => `GET kv/a?keys&separator=${encodeURIComponent(separator)}`),
    transaction({ Verb: 'get-tree', Key: 'a/' }),
    ...['GET kv/%', 'DELETE kv/a/b', 'GET kv/a/?keys', 'GET kv/a/b'],
  ],
  'empty, repeated and unknown parameters': [
    ...parameters.flatMap((query) => [
      `PUT kv/a?${query} ${query}`,
      `GET kv/a?${query}`,
      `DELETE kv/a?${query}`,
      'GET kv/a',
    ]),
    ...[
      'GET kv/',
      'PUT kv/?recurse x',
      'DELETE kv/?keys',
      'GET kv/a?cas=x&flags=x',
      'DELETE kv/a?flags=x&acquire=x&cas=1',
    ],
    ...['PUT kv/a?acquire=', 'PUT kv/a?release=', 'PUT kv/a?acquire=x&release=x'],
  ],
  durations: [
    'PUT kv/a x',
    ...[...durations, ...invalidDurations, '-1s'].map((text) => `GET kv/a?index=1&wait=${encodeURIComponent(text)}`),
    ...[...durations, '', '9s', '25h', '-10s'].map((TTL) => `PUT session/create ${JSON.stringify({ TTL })}`),
    ...[0, 5, 2e9, null, '.5s', '1m', '', ...invalidDurations].map(
      (LockDelay) => `PUT session/create ${JSON.stringify({ LockDelay })}`,
    ),
    'GET session/list',
  ],
  methods: routes.flatMap((route) => words('OPTIONS POST PATCH').map((method) => `${method} ${route}`)),
  'sessions and locks': [
    ...['', 'null', '{"name":"鍵","behavior":"delete","x":1}', '[]', '{', '{"TTL":10}'].map(
      (body) => `PUT session/create ${body}`,
    ),
    ...words('list?stale list?index=1 list?wait=x info/ node/ node/n1 node/%6E1 node/n9').map(
      (rest) => `GET session/${rest}`,
    ),
    ...['PUT kv/a?acquire=<session 0> x', 'PUT kv/b?acquire=<session 2> x', 'PUT session/renew/<session 0>'],
    ...['GET session/info/<session 0>?index=<index 3>&wait=20ms', 'PUT session/destroy/<session 0>'],
    ...['PUT kv/a?acquire=<session 1> y', transaction({ Verb: 'lock', Key: 'a', Session: '<session 1>' })],
    ...['PUT session/destroy/<session 2>', 'GET kv/?recurse', 'GET session/list', 'PUT session/renew/<session 0>'],
  ],
  transactions: [
    ...['', 'null', '[]', '{}', '[1]', '[{"kv":{"verb":"set","key":"a","value":"eA==\\n"}}]'].map(
      (body) => `PUT txn ${body}`,
    ),
    ...words('steal GET get check-session').map((Verb) => transaction({ Verb, Key: 'a' })),
    ...words('set get delete delete-tree').map((Verb) => transaction({ Verb })),
    ...[{ Value: '?' }, { Value: null }, { Flags: -1 }, { Flags: 1.5 }].map((fields) =>
      transaction({ Verb: 'set', Key: 'b', ...fields }),
    ),
    'PUT txn?stale&consistent []',
  ],
  'sizes and peers': [
    `PUT kv/a ${'x'.repeat(512 * 1024)}`,
    'GET catalog/datacenters',
    ...words('x id=n9 address=127.0.0.1:1').map((query) => `DELETE operator/raft/peer?${query}`),
  ],
};

/** The differences that remain on purpose, by their name in packages/api/README.md. The response to the last request differs. */
export const differentCases: Record<string, RequestLine[]> = {
  'unclean paths': ['PUT kv/a//b x'],
  'unprintable keys': ['PUT kv/a%09b x'],
  'key names': [`PUT kv/${'k'.repeat(1025)} x`],
  'writes that change nothing': ['PUT kv/a x', 'PUT kv/a x', 'GET kv/a'],
  'plain writes to a locked key': [
    'PUT session/create {"LockDelay":0}',
    'PUT kv/c?acquire=<session 0> x',
    'PUT kv/c y',
    'GET kv/c',
  ],
  'index of a list': ['PUT kv/t/a x', 'DELETE kv/t?recurse', 'PUT kv/u x', 'GET kv/u', 'GET kv/t/?keys'],
  'a key that one transaction creates and deletes': [
    transaction({ Verb: 'set', Key: 'a' }, { Verb: 'delete', Key: 'a' }),
    'GET kv/a',
  ],
  'invalid input': ['PUT kv/a?cas= x'],
  'malformed session ids': ['GET session/info/x'],
  'lock delays': ['PUT session/create {"LockDelay":"2m"}', 'GET session/list'],
  transactions: [transaction({ Verb: 'get-or-empty', Key: 'a' })],
  HTTP: ['HEAD kv/a'],
  catalog: ['GET catalog/nodes'],
};
