/** A simple model of sessions and locks, as docs/API.md describes them. It shares no code with the nodes. */
import type { Millis } from '@weekend/protocol';
import type { Command, KeyOperation, LockOperation, NewLockSession, RequestId } from '@weekend/raft';

/** The model contains the keys with this prefix. Clients only lock, unlock and delete them, one operation at a time. */
export const lockPrefix = 'lock/';

interface LockedKey {
  key: string;
  value: string;
  holder: string | null;
}

export const formatLocks = (keys: readonly LockedKey[], sessions: readonly string[]): string =>
  [...keys.map(({ key, value, holder }) => `${key}=${value}(${holder})`), ...sessions].sort().join(' ');

export class LockModel {
  /** Whether each value in the log was written. */
  readonly outcomes = new Map<string, boolean>();
  readonly #keys = new Map<string, LockedKey>();
  readonly #sessions = new Map<string, NewLockSession & { renewedAt: Millis }>();
  readonly #delayedUntil = new Map<string, Millis>();
  readonly #requests = new Set<string>();
  #now: Millis = 0;

  apply(command: Command): void {
    if (command.kind === 'no-op') {
      if (!command.lock) return;
      this.#advanceTo(command.lock.at);
      if (this.#isNew(command.lock.id)) this.#perform(command.lock.ask);
    } else if (this.#isNew(command.id)) {
      const { write } = command;
      if (write.kind === 'put') this.outcomes.set(write.value, true);
      if (write.kind === 'delete') this.#keys.delete(write.key);
      if (write.kind === 'delete-tree' && write.prefix === lockPrefix) this.#keys.clear();
    }
  }

  format(): string {
    return formatLocks([...this.#keys.values()], [...this.#sessions.keys()]);
  }

  #isNew({ session, seq }: RequestId): boolean {
    const before = this.#requests.size;
    return this.#requests.add(`${session} ${seq}`).size > before;
  }

  #advanceTo(time: Millis): void {
    this.#now = Math.max(this.#now, time);
    for (const { key, ttl, renewedAt } of this.#sessions.values())
      if (ttl > 0 && renewedAt + 2 * ttl <= this.#now) this.#end(key);
  }

  #perform(ask: LockOperation): void {
    if (ask.kind === 'session-create') this.#sessions.set(ask.session.key, { ...ask.session, renewedAt: this.#now });
    if (ask.kind === 'session-destroy') this.#end(ask.session);
    const renewed = ask.kind === 'session-renew' && this.#sessions.get(ask.session);
    if (renewed) renewed.renewedAt = this.#now;
    if (ask.kind === 'transaction')
      for (const operation of ask.operations) this.outcomes.set(operation.value, this.#run(operation));
  }

  #run({ verb, key, value, session }: KeyOperation): boolean {
    if (!key.startsWith(lockPrefix)) return true;
    if (verb === 'delete-tree') this.#keys.clear();
    const holder = this.#keys.get(key)?.holder ?? null;
    const isFree = holder === null && (this.#delayedUntil.get(key) ?? 0) <= this.#now;
    const succeeds = holder === session || (verb === 'lock' && isFree && this.#sessions.has(session));
    if (succeeds) this.#keys.set(key, { key, value, holder: verb === 'lock' ? session : null });
    return succeeds;
  }

  #end(id: string): void {
    const session = this.#sessions.get(id);
    this.#sessions.delete(id);
    for (const locked of this.#keys.values()) {
      if (!session || locked.holder !== id) continue;
      locked.holder = null;
      if (session.behavior === 'delete') this.#keys.delete(locked.key);
      this.#delayedUntil.set(locked.key, this.#now + session.lockDelay);
    }
  }
}
