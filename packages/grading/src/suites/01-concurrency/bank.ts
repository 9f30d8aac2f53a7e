/** Accounts that take time to read and to write. They notice each access without a lock. */
import type { Account } from '@weekend/concurrency';
import { event } from './check.ts';
import type { Line } from './coroutine-test.ts';
import { FairLock } from './fair-lock.ts';
import type { SchedulePoints } from './interleavings.ts';
import { shownError } from './lists.ts';

/** Returns the balance at the start. One account differs, so that a transfer must check the right one. */
export const initialBalance = (id: number): number => (id === 2 ? 300 : 100);

/** A planned failure: this read or write of the account throws `error`. */
export interface FailingAccess {
  id: number;
  access: 'read' | 'write';
  error: unknown;
}

export class Bank {
  /** The event of the last write, for each account. */
  readonly lastWrites = new Map<number, Line>();
  readonly #schedule: SchedulePoints;
  readonly #isForOneTransfer: boolean;
  readonly #failing: FailingAccess | undefined;
  readonly #balances = new Map<number, number>();
  readonly #locks = new Map<number, FairLock>();
  readonly #accounts = new Map<number, Account>();

  /** If only one of the `transfers` uses the accounts, then every account must be locked at each access. */
  constructor(schedule: SchedulePoints, transfers: number, failing?: FailingAccess) {
    this.#schedule = schedule;
    this.#isForOneTransfer = transfers === 1;
    this.#failing = failing;
  }

  /** Returns the same object each time, because a student can compare accounts by `===`. */
  account(id: number): Account {
    const account = this.#accounts.get(id) ?? this.#open(id);
    this.#accounts.set(id, account);
    return account;
  }

  balance(id: number): number {
    return this.#balances.get(id) ?? initialBalance(id);
  }

  /** The ids of the accounts whose locks are held. */
  get held(): number[] {
    return [...this.#locks].flatMap(([id, { held }]) => (held ? [id] : []));
  }

  #open(id: number): Account {
    const { scenario, pass } = this.#schedule;
    const lock = new FairLock({
      waits: () => scenario.record(event('account-lock-awaited', { id })),
      acquired: () => this.#acquired(id),
      released: () => scenario.record(event('account-lock-released', { id })),
    });
    this.#locks.set(id, lock);
    const use = (access: FailingAccess['access'], balance: number): Line => {
      const failing = this.#failing?.id === id && this.#failing.access === access && this.#failing;
      const line = scenario.record(
        failing
          ? event('account-fails', { id, access, error: shownError(failing.error) })
          : event(access === 'read' ? 'account-read' : 'account-written', { id, balance: `${balance}` }),
      );
      const needed = this.#isForOneTransfer ? [id, ...this.#locks.keys()] : [id];
      const unlocked = needed.find((each) => !this.held.includes(each));
      scenario.expect(unlocked === undefined, 'access-without-lock', { id, access, unlocked: unlocked ?? id });
      if (failing) throw failing.error;
      return line;
    };
    return {
      id,
      lock,
      read: async () => {
        await pass();
        use('read', this.balance(id));
        return this.balance(id);
      },
      write: async (written) => {
        await pass();
        this.lastWrites.set(id, use('write', written));
        this.#balances.set(id, written);
      },
    };
  }

  /**
   * Records that the lock of account `id` was acquired. If no other account is locked, no transfer is in progress, so the sum of
   * all balances must be correct.
   */
  #acquired(id: number): void {
    const { scenario } = this.#schedule;
    scenario.record(event('account-lock-acquired', { id }));
    if (this.held.some((other) => other !== id)) return;
    const found = [...this.#accounts.keys()].reduce((sum, each) => sum + this.balance(each), 0);
    const expected = [...this.#accounts.keys()].reduce((sum, each) => sum + initialBalance(each), 0);
    scenario.expect(found === expected, 'money-in-transit', { found: `${found}`, expected });
  }
}
