import { allCoroutinesBlocked, type Concurrency } from '@weekend/concurrency';
import { NotWritten } from '@weekend/protocol';
import { describe, expect, test } from 'vitest';
import { StageError } from '../../stage-errors.ts';
import { defaultRandomOptions, type TestEnvironment } from '../../suite.ts';
import { check } from './check.ts';
import { type CoroutineTest, ExpectedError, shortest, testOf } from './coroutine-test.ts';

/** Returns a test environment that reports these values as unhandled rejections at the end of the scenario. */
const environmentWith = (...rejections: unknown[]): TestEnvironment => {
  let calls = 0;
  return {
    submission: '',
    preloads: [],
    failures() {
      calls += 1;
      return calls > 1 ? rejections.splice(0) : [];
    },
  };
};

const run = async (act: (scenario: CoroutineTest) => Promise<void>, environment = environmentWith()) =>
  testOf(act)({} as Concurrency, defaultRandomOptions, environment);

describe('a scenario', () => {
  test('returns nothing if no check fails', async () => {
    expect(await run(async (scenario) => void scenario.record('first'))).toBeUndefined();
  });

  test('returns the mistake and the events before it', async () => {
    const broken = await run(async (scenario) => {
      scenario.record('first');
      check(false, 'locks-not-independent');
    });
    expect(broken).toMatchObject({ mistake: { id: 'locks-not-independent' }, story: ['first'] });
  });

  test('returns the first mistake of a function that the student calls, even if the student’s code catches all errors', async () => {
    const broken = await run(async (scenario) => {
      scenario.record('first');
      scenario.expect(false, 'run-fails');
      scenario.record('later');
      scenario.expect(false, 'locks-not-independent');
      throw new StageError(new Error('a consequence'));
    });
    expect(broken).toMatchObject({ mistake: { id: 'run-fails' }, events: [{ text: 'first', role: 'deciding' }] });
  });

  test('keeps a limited number of events', async () => {
    const broken = await run(async (scenario) => {
      for (let line = 0; line < 100_000; line += 1) scenario.record(`${line}`);
      check(false, 'run-fails');
    });
    expect(broken?.story.length).toBe(2_000);
  });

  test('throws errors of the grader', async () => {
    await expect(run(() => Promise.reject(new TypeError('ours')))).rejects.toThrow(TypeError);
  });
});

test('a failing list is shortened to the items that cause the same mistake', async () => {
  const testWith = (items: readonly string[]) =>
    testOf(async (scenario) => {
      for (const item of items) scenario.record(item);
      check(!items.includes('b') || !items.includes('d'), 'run-fails');
      check(items.length > 1, 'thread-ended');
    });
  const broken = await shortest([...'abcde'], testWith)({} as Concurrency, defaultRandomOptions, environmentWith());
  expect(broken).toMatchObject({ mistake: { id: 'run-fails' }, story: ['b', 'd'] });
});

describe('a part that is not written yet', () => {
  test('is reported before any mistake', async () => {
    const act = async (scenario: CoroutineTest) => {
      scenario.start('a function', async () => {
        throw new NotWritten('not written yet: it');
      });
      check(false, 'run-fails');
    };
    await expect(run(act)).rejects.toMatchObject({ cause: { name: 'NotWritten' } });
  });

  test('is reported if no code waits for it', async () => {
    const environment = environmentWith(new NotWritten('not written yet: it'));
    await expect(run(async () => {}, environment)).rejects.toMatchObject({ cause: { name: 'NotWritten' } });
  });
});

test('an unhandled rejection is a mistake', async () => {
  expect(await run(async () => {}, environmentWith(new ExpectedError('the disk is full')))).toMatchObject({
    mistake: { id: 'unhandled-rejection', values: { error: 'the disk is full' } },
  });
});

describe('a coroutine', () => {
  const error = new ExpectedError('as planned');

  test('fails if the function throws before it returns a promise', async () => {
    const act = async (scenario: CoroutineTest) => {
      const coroutine = scenario.start('f', () => {
        throw error;
      });
      await allCoroutinesBlocked();
      coroutine.failedWith(error, 'g');
    };
    expect(await run(act)).toBeUndefined();
  });

  test('must fail with the expected error. An error of the student’s code is reported as such', async () => {
    const fails = (thrown: unknown) => async (scenario: CoroutineTest) => {
      const coroutine = scenario.start('f', () => Promise.reject(thrown));
      await allCoroutinesBlocked();
      coroutine.failedWith(error, 'g');
    };
    expect(await run(fails(new ExpectedError('another')))).toMatchObject({
      mistake: { id: 'other-error', values: { name: 'f', error: '"as planned"', found: '"another"' } },
    });
    await expect(run(fails(new TypeError('theirs')))).rejects.toMatchObject({ cause: { message: 'theirs' } });
  });
});
