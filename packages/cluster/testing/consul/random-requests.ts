/** Generates random requests for the comparison with Consul. It avoids the differences that packages/api/README.md lists. */
import { Random } from '@weekend/simulator';
import { durations, keyPath, oddKeys } from './cases.ts';
import { type RequestLine, transaction } from './comparison.ts';

const readVerbs = ['get', 'get-tree', 'check-index', 'check-session', 'check-not-exists'];
const writeVerbs = ['set', 'set', 'cas', 'lock', 'unlock', 'delete', 'delete-tree', 'delete-cas'];
const extras = [
  '',
  '',
  '',
  'pretty',
  'stale',
  'consistent',
  'cached',
  'x=y',
  'dc=',
  'index=',
  'wait=.5s',
  'wait=1',
  'max_stale=1h',
];

export class RandomRequests {
  readonly #random: Random;
  readonly #keys: string[];
  /** These keys get no plain writes, which would reset `LockIndex` in Consul. */
  readonly #lockKeys = ['a/lock', 'lock/😀'];
  /** The last `ModifyIndex` that a response has shown for each key. */
  readonly #indexes = new Map<string, string>();
  #sessionCount = 0;
  #writeCount = 0;

  constructor(seed: number) {
    this.#random = new Random(seed, 'requests');
    this.#keys = ['a/b', ...Array.from({ length: 6 }, () => this.#random.pick(oddKeys))];
  }

  next(): RequestLine {
    const random = this.#random;
    if (this.#sessionCount === 0 || random.happens(0.04)) return this.#createSession();
    if (random.happens(0.2)) return this.#transaction();
    if (random.happens(0.1))
      return random.pick([
        'GET session/list',
        ...['GET session/info', 'PUT session/renew', 'PUT session/destroy'].map(
          (start) => `${start}/${this.#session()}`,
        ),
      ]);
    return random.happens(0.5) ? this.#read() : this.#write();
  }

  /** Remembers the indexes in a response, so that later conditions can be true. */
  observe(body: unknown): void {
    if (Array.isArray(body)) for (const { Key, ModifyIndex } of body) this.#indexes.set(Key, ModifyIndex);
  }

  #createSession(): RequestLine {
    this.#sessionCount++;
    // No session expires during a test.
    const TTL = this.#random.pick(durations.filter((text) => /h$|^-?0s?$/.test(text)));
    return `PUT session/create ${JSON.stringify({ TTL, LockDelay: '0s', Behavior: this.#random.pick(['', 'release', 'delete']) })}`;
  }

  #read(): RequestLine {
    const random = this.#random;
    if (random.happens(0.5)) return `GET ${this.#url(this.#anyKey(), random.pick(['', '', 'raw']))}`;
    const prefix = random.pick(['', 'a', 'a/', this.#anyKey()]);
    return `GET ${this.#url(prefix, random.pick(['recurse', 'recurse', 'keys', 'keys&separator=/', 'keys&separator=b']))}`;
  }

  #write(): RequestLine {
    const random = this.#random;
    const key = this.#anyKey();
    const cas = `cas=${this.#index(key)}`;
    if (random.happens(0.2)) return `DELETE ${this.#url(key, random.pick(['', cas, 'recurse']))}`;
    const conditions = this.#lockKeys.includes(key)
      ? [`acquire=${this.#session()}`, `release=${this.#session()}`]
      : ['', cas];
    // New flags make every write a change.
    const flags = random.pick([0n, 2n ** 53n, 2n ** 63n]) + BigInt(++this.#writeCount);
    return `PUT ${this.#url(key, `${random.pick(conditions)}&flags=${flags}`)} ${this.#value()}`;
  }

  #transaction(): RequestLine {
    const operations = Array.from({ length: 1 + this.#random.below(3) }, () => this.#operation());
    // If a delete can undo an earlier operation, a last write ensures that the transaction changes something.
    const canUndo = operations.slice(1).some(({ Verb }) => String(Verb).startsWith('delete'));
    return transaction(...operations, ...(canUndo ? [{ Verb: 'set', Key: 'last', Flags: ++this.#writeCount }] : []));
  }

  #operation(): Record<string, unknown> {
    const random = this.#random;
    const Verb = random.pick([...readVerbs, ...writeVerbs]);
    const writable = Verb.endsWith('lock') ? this.#lockKeys : this.#keys;
    const Key = /^(set|cas|lock|unlock)$/.test(Verb) ? random.pick(writable) : this.#anyKey();
    const Value = Buffer.from(this.#value()).toString('base64');
    return { Verb, Key, Value, Flags: ++this.#writeCount, Index: this.#index(Key), Session: this.#session() };
  }

  #url(key: string, query: string): string {
    return `${keyPath(key)}?${query}&${this.#random.pick(extras)}`;
  }

  #anyKey(): string {
    return this.#random.pick([...this.#keys, ...this.#lockKeys, ...this.#lockKeys]);
  }

  #value(): string {
    return this.#random.pick(['', 'x', '値\0\n', '{"a":"<b>"}']);
  }

  #index(key: string): string {
    return (this.#random.happens(0.8) && this.#indexes.get(key)) || '<index 0>';
  }

  #session(): string {
    return `<session ${Math.max(0, this.#sessionCount - 1 - this.#random.below(2))}>`;
  }
}
