/** A simple model of keys, sessions and transactions, as docs/API.md describes them. It shares no code with the nodes. */
import type { Millis } from '@weekend/protocol';
import type { Command, Index, KeyOperation, LockOperation, LockSession, Read, Write } from '@weekend/raft';

export type Operation = Read | Write | LockOperation;

export interface Key {
  key: string;
  value: string;
  flags: number;
  createIndex: Index;
  modifyIndex: Index;
  lockIndex: number;
  session: string | null;
}

/** The result of an operation. */
export interface Outcome {
  /** Missing if stage 05 may choose the answer. */
  done?: boolean;
  keys?: Key[];
  /** The positions of the operations of a transaction that failed. */
  errors?: number[];
  sessions?: LockSession[];
}

const emptyKey: Key = {
  key: '',
  value: '',
  flags: 0,
  createIndex: 0,
  modifyIndex: 0,
  lockIndex: 0,
  session: null,
};

/** The data after one entry of the log. */
export class StoreModel {
  readonly index: Index;
  keys: Map<string, Key>;
  readonly sessions: Map<string, LockSession>;
  readonly #delayedUntil: Map<string, Millis>;
  #now: Millis;

  constructor(index: Index, before?: StoreModel) {
    this.index = index;
    this.keys = new Map(before?.keys);
    this.sessions = new Map(before?.sessions);
    this.#delayedUntil = new Map(before ? before.#delayedUntil : []);
    this.#now = before ? before.#now : 0;
  }

  /** Ends the sessions that have expired at the time of this command. */
  advanceTo(command: Command): void {
    if (command.kind !== 'no-op' || !command.lock) return;
    this.#now = Math.max(this.#now, command.lock.at);
    for (const { key, expiresAt } of this.sessions.values())
      if (expiresAt !== null && expiresAt <= this.#now) this.#end(key);
  }

  perform(operation: Operation): Outcome {
    switch (operation.kind) {
      case 'get':
        return { keys: this.#tree(operation.key).filter(({ key }) => key === operation.key) };
      case 'list':
        return { keys: this.#tree(operation.prefix) };
      case 'put':
      case 'delete':
        return this.#write(operation);
      case 'delete-tree':
        for (const { key } of this.#tree(operation.prefix)) this.keys.delete(key);
        return { done: true };
      case 'transaction':
        return this.#transact(operation.operations);
      default:
        return this.#changeSessions(operation);
    }
  }

  #write(write: Extract<Write, { key: string }>): Outcome {
    const before = this.keys.get(write.key);
    if (write.kind === 'delete' && !before) return write.cas === undefined ? { done: true } : {};
    if (write.cas !== undefined && write.cas !== (before?.modifyIndex ?? 0)) return { done: false };
    if (write.kind === 'put') this.#set(write.key, { value: write.value, flags: write.flags });
    else this.keys.delete(write.key);
    return { done: true };
  }

  #transact(operations: readonly KeyOperation[]): Outcome {
    const before = this.keys;
    this.keys = new Map(before);
    const results = operations.map((operation) => this.#isAllowed(operation) && this.#run(operation));
    const errors = results.flatMap((result, i) => (result ? [] : i));
    if (errors.length === 0) return { done: true, keys: results.flatMap((result) => result || []) };
    this.keys = before;
    return { done: false, errors };
  }

  #isAllowed({ verb, key, index, session }: KeyOperation): boolean {
    const found = this.keys.get(key);
    const isFree = !found?.session && (this.#delayedUntil.get(key) ?? 0) <= this.#now;
    const conditions: Partial<Record<KeyOperation['verb'], boolean>> = {
      cas: index === (found?.modifyIndex ?? 0),
      lock: this.sessions.has(session) && (isFree || found?.session === session),
      unlock: found?.session === session,
      get: found !== undefined,
      'check-index': found?.modifyIndex === index,
      'check-session': found !== undefined && (found.session ?? '') === session,
      'check-not-exists': !found,
      'delete-cas': !found || found.modifyIndex === index,
    };
    return conditions[verb] ?? true;
  }

  #run({ verb, key, value, flags, session }: KeyOperation): Key[] {
    const found = this.keys.get(key) ?? { ...emptyKey, key };
    if (verb === 'get-tree') return this.#tree(key);
    if (verb.startsWith('get')) return [found];
    if (verb.startsWith('check')) return verb === 'check-not-exists' ? [] : [{ ...found, value: '' }];
    if (verb.startsWith('delete')) {
      this.perform(verb === 'delete-tree' ? { kind: verb, prefix: key } : { kind: 'delete', key });
      return [];
    }
    const lock = verb === 'lock' && { session, lockIndex: found.lockIndex + (found.session === session ? 0 : 1) };
    return [{ ...this.#set(key, { value, flags, ...lock, ...(verb === 'unlock' && { session: null }) }), value: '' }];
  }

  #changeSessions(operation: Exclude<LockOperation, { kind: 'transaction' }>): Outcome {
    if (operation.kind === 'session-expire') return {};
    if (operation.kind === 'session-create')
      return this.#renew({ ...operation.session, createIndex: this.index, expiresAt: null });
    const sessions = [...this.sessions.values()].filter(({ key }) => key === (operation.session ?? key));
    if (operation.kind === 'session-destroy') this.#end(operation.session);
    return operation.kind === 'session-renew' && sessions[0] ? this.#renew(sessions[0]) : { done: true, sessions };
  }

  #renew(session: LockSession): Outcome {
    this.sessions.set(session.key, { ...session, expiresAt: session.ttl > 0 ? this.#now + 2 * session.ttl : null });
    return { sessions: [session] };
  }

  #end(id: string): void {
    const session = this.sessions.get(id);
    this.sessions.delete(id);
    for (const { key, session: holder } of this.keys.values()) {
      if (!session || holder !== id) continue;
      if (session.behavior === 'delete') this.keys.delete(key);
      else this.#set(key, { session: null });
      this.#delayedUntil.set(key, this.#now + session.lockDelay);
    }
  }

  #set(key: string, change: Partial<Key>): Key {
    const before = this.keys.get(key) ?? { ...emptyKey, key, createIndex: this.index };
    const after = { ...before, ...change, modifyIndex: this.index };
    this.keys.set(key, after);
    return after;
  }

  /** Returns the keys with this prefix, in the order of their bytes. */
  #tree(prefix: string): Key[] {
    const found = [...this.keys.values()].filter(({ key }) => key.startsWith(prefix));
    return found.sort((a, b) => Buffer.compare(Buffer.from(a.key), Buffer.from(b.key)));
  }
}

/** Formats a key for comparisons and messages. Stage 05 may leave out flags and indexes. */
export function formatKey(
  { key, value, flags, createIndex, modifyIndex, lockIndex, session }: Key,
  hasIndexes: boolean,
): string {
  const indexes = hasIndexes ? `(flags ${Number(flags)}, index ${createIndex}/${modifyIndex})` : '';
  const shown = value.length > 40 ? `${value.slice(0, 40)}…(${value.length} bytes)` : value;
  return `${key}=${shown}${indexes}${lockIndex > 0 ? `(lock ${lockIndex}: ${session})` : ''}`;
}
