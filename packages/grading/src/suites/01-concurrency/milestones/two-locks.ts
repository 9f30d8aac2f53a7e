/** Tests money transfers, which need the locks of two accounts. Transfers must not block each other forever. */
import * as fc from 'fast-check';
import { inOrder } from '../../../async-scenario.ts';
import { Bank, type FailingAccess, initialBalance } from '../bank.ts';
import { check, event, failure } from '../check.ts';
import { type Coroutine, describeEnd, errorsOf } from '../coroutine-test.ts';
import { everyInterleaving, manyInterleavings, type SchedulePoints } from '../interleavings.ts';
import { shownError } from '../lists.ts';
import type { Transfer } from '../texts/resources.en.ts';

export const twoLocks = inOrder(() => [
  ...[
    ...[...singleTransfers.map((each) => [each]), bothWays, toItself].map(runTransfers),
    ...overdrafts.map(balanceTooLow),
    ...failingAccesses.flatMap((failing) => bothWays.map((each) => accountFails(each, failing))),
    enoughForOne,
  ].map(everyInterleaving),
  manyInterleavings(fc.array(randomTransfer, { minLength: 2, maxLength: 6 }), runTransfers),
]);

const singleTransfers: Transfer[] = [
  [1, 2, 30],
  [1, 2, 100],
  [2, 1, 300],
  [1, 1, 40],
  [1, 2, 30.5],
  [1, 2, 0],
];
const overdrafts: Transfer[] = [
  [1, 2, 101],
  [3, 2, 100.25],
  [2, 1, 500],
];
const failingAccesses: FailingAccess[] = (['read', 'write'] as const).flatMap((access) =>
  errorsOf(access)
    .slice(0, 2)
    .flatMap((error) => [1, 2].map((id) => ({ id, access, error }))),
);
const bothWays: Transfer[] = [
  [1, 2, 30],
  [2, 1, 50],
];
const toItself: Transfer[] = [
  [1, 1, 40],
  [1, 2, 10],
];

/** Draws account ids whose order is different if they are sorted as strings. */
const randomId = fc.nat({ max: 3 }).map((index) => [9, 10, 0, 111][index] as number);
const randomTransfer = fc.tuple(randomId, randomId, fc.integer({ min: 1, max: 9 }));

/** Runs all transfers at the same time, and checks the balances. */
const runTransfers = (transfers: readonly Transfer[]) => async (schedule: SchedulePoints) => {
  const bank = new Bank(schedule, transfers.length);
  const accounts = new Set(transfers.flatMap((each) => each.slice(0, 2)));
  for (const id of accounts) bank.account(id);
  const coroutines = transfers.map((transfer) => start(schedule, bank, transfer));
  await schedule.finish();
  // A transfer may refuse an amount of 0 or a fraction. It must then change nothing and release its locks.
  const mayRefuse = transfers.every(([, , amount]) => amount === 0 || !Number.isInteger(amount));
  const isUnchanged = [...accounts].every((id) => bank.balance(id) === initialBalance(id));
  const hasFailed = coroutines.every(({ status }) => status.kind === 'failed');
  if (mayRefuse && hasFailed && isUnchanged) return checkLocksReleased(bank, coroutines);
  const waiting = transfers.filter((_transfer, i) => coroutines[i]?.running);
  check(waiting.length === 0, 'transfers-wait-forever', { transfers: waiting, accounts: bank.held });
  for (const [i, { status, end }] of coroutines.entries())
    if (status.kind === 'failed' && status.error instanceof Error && status.error.name === 'Error')
      throw failure('valid-transfer-refused', {
        ...attempt(transfers[i] as Transfer),
        error: shownError(status.error),
      }).at(end);
  for (const coroutine of coroutines) coroutine.value();
  checkLocksReleased(bank, coroutines);
  for (const id of accounts) checkBalance(bank, id, transfers);
};

function checkBalance(bank: Bank, id: number, transfers: readonly Transfer[]): void {
  const before = initialBalance(id);
  const change = ([from, to, amount]: Transfer) => (to === id ? amount : 0) - (from === id ? amount : 0);
  const expected = transfers.reduce((sum, each) => sum + change(each), before);
  const values = { id, before, found: `${bank.balance(id)}`, expected, transfers };
  if (bank.balance(id) !== expected) throw failure('balance-differs', values).at(bank.lastWrites.get(id) ?? {});
}

const attempt = ([from, to, amount]: Transfer) => ({ from, to, amount, balance: initialBalance(from) });

function start({ scenario, stage }: SchedulePoints, bank: Bank, [from, to, amount]: Transfer): Coroutine<void> {
  scenario.record(event('transfer-starts', { from, to, amount }));
  const act = () => stage.transfer(bank.account(from), bank.account(to), amount);
  return scenario.start('transfer', act, (status) => describeEnd('transfer', status));
}

function checkLocksReleased(bank: Bank, coroutines: readonly Coroutine<void>[]): void {
  const failed = coroutines.find(({ status }) => status.kind === 'failed');
  if (bank.held.length > 0)
    throw failure('account-locks-kept', { accounts: bank.held, hasFailed: failed !== undefined }).at(failed?.end ?? {});
}

const balanceTooLow = (overdraft: Transfer) => async (schedule: SchedulePoints) => {
  const bank = new Bank(schedule, 1);
  const transfer = start(schedule, bank, overdraft);
  await schedule.finish();
  const { status, running, end } = transfer;
  if (status.kind !== 'failed')
    throw failure('overdraft-not-refused', { ...attempt(overdraft), hangs: running }).at(end);
  if (!(status.error instanceof Error)) throw failure('no-error-object', { error: shownError(status.error) }).at(end);
  for (const id of overdraft.slice(0, 2)) {
    const values = { id, found: `${bank.balance(id)}`, expected: initialBalance(id) };
    if (bank.balance(id) !== values.expected)
      throw failure('refused-transfer-moved-money', values).at(bank.lastWrites.get(id) ?? {});
  }
  checkLocksReleased(bank, [transfer]);
};

/** Runs two transfers at the same time. The balance is enough for only one of them. */
async function enoughForOne(schedule: SchedulePoints): Promise<void> {
  const bank = new Bank(schedule, 2);
  for (const to of [2, 3]) start(schedule, bank, [1, to, 60]);
  await schedule.finish();
  // The report shows only the starts, and the reads, writes and releases of account 1.
  const { scenario } = schedule;
  scenario.visible = scenario.lines.filter(({ text }) =>
    /transfer-starts|(read|written|released)",\{"id":1\b/.test(text),
  );
  if (bank.balance(1) !== 40)
    throw failure('money-spent-twice', { found: `${bank.balance(1)}` }).at(bank.lastWrites.get(1) ?? {});
}

const accountFails = (planned: Transfer, failing: FailingAccess) => async (schedule: SchedulePoints) => {
  const bank = new Bank(schedule, 1, failing);
  const transfer = start(schedule, bank, planned);
  await schedule.finish();
  transfer.failedWith(failing.error, `${failing.id === planned[0] ? 'from' : 'to'}.${failing.access}`);
  checkLocksReleased(bank, [transfer]);
};
