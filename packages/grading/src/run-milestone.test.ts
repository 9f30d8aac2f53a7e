import { ContractViolation, NotWritten, notWritten } from '@weekend/protocol';
import { describe, expect, test } from 'vitest';
import { type Check, createCheck } from './check.ts';
import { runMilestone } from './run-milestone.ts';
import { StageError } from './stage-errors.ts';
import { defaultRandomOptions, type Milestone, type MilestoneTest } from './suite.ts';

/** Returns a milestone whose test is `run`. */
const ending = (run: MilestoneTest<object>): Milestone<object> => ({
  id: 'any',
  title: '',
  points: 0,
  rule: 'Any rule (§0)',
  hint: '',
  run,
});

const run = (how: MilestoneTest<object>) => runMilestone(ending(how), {}, defaultRandomOptions);

const throws = (cause: unknown) => (): never => {
  throw new StageError(cause, { story: ['timeout n1'], seed: 7 });
};

describe('the possible results of a milestone are distinguished', () => {
  test('a missing part of a stub is not a mistake, even if another copy of the class threw it', async () => {
    expect(await run(throws(new NotWritten('not written yet: it', { handler: 'it' })))).toEqual({
      kind: 'not-written',
      message: 'not written yet: it',
      handler: 'it',
    });
    const other = Object.assign(new Error('not written yet: it'), { name: 'NotWritten' });
    expect(await run(throws(other))).toMatchObject({ kind: 'not-written' });
  });

  test('a contract violation is a broken rule, with the events that lead to it', async () => {
    expect(await run(throws(new ContractViolation('votes is a Set')))).toEqual({
      kind: 'broken',
      broken: { rule: 'The contract of a protocol', message: 'votes is a Set', story: ['timeout n1'], seed: 7 },
    });
  });

  test('an error in the student’s code is shown with the student’s lines only', async () => {
    const error = new TypeError('x is undefined');
    error.stack = [
      'TypeError: x is undefined',
      '    at onRequestVote (file:///somewhere/exercises/03-election/election.ts:9:7)',
      '    at onMessage (file:///somewhere/packages/raft/src/figure-2.ts:30:3)',
      '    at node:internal/process/task_queues:95:5',
    ].join('\n');
    expect(await run(throws(error))).toEqual({
      kind: 'threw',
      message: expect.stringContaining('Your code threw "TypeError: x is undefined".'),
      mistake: { id: 'threw', values: { error: 'TypeError: x is undefined' } },
      frames: ['at onRequestVote (file:///somewhere/exercises/03-election/election.ts:9:7)'],
      story: ['timeout n1'],
      seed: 7,
    });
  });

  test('a trace has at most twenty lines and ends with the broken rule', async () => {
    const story = Array.from({ length: 57 }, (_, i) => `event ${'abc'.repeat(i + 1)}`);
    const broken = await run(() => ({ message: 'it broke', story }));
    if (broken.kind !== 'broken') throw new Error('wanted a milestone that is broken');
    expect(broken.broken.story).toHaveLength(20);
    expect(broken.broken.story.slice(-2)).toEqual([story.at(-1), '✘ Any rule (§0)']);
    const threw = await run(() => {
      throw new StageError(new TypeError('x is undefined'), { story });
    });
    expect(threw).toMatchObject({ kind: 'threw', story: expect.objectContaining({ length: 20 }) });
  });

  test('an error outside the stage is a mistake in our test, not a result', async () => {
    const ours = () => {
      throw new RangeError('a mistake of ours');
    };
    await expect(run(ours)).rejects.toThrow('a mistake of ours');
  });
});

describe('a test that calls the stage without a wrapper', () => {
  const texts = { mistakes: { still: () => ({ found: 'It stands still.', expected: 'it advances.' }) } };
  const check: Check<typeof texts> = createCheck(texts);
  const milestone: Milestone<{ tick(): number | Promise<number> }> = {
    ...ending(() => undefined),
    async run(stage): Promise<undefined> {
      check((await stage.tick()) > 0, 'still');
    },
  };

  test.each([
    ['a correct function', () => 1, { kind: 'passed' }],
    ['a failed check', () => 0, { kind: 'broken', broken: { mistake: { id: 'still' } } }],
    ['an unwritten function', () => notWritten('tick'), { kind: 'not-written', handler: 'tick' }],
    ['an error', () => JSON.parse('{'), { kind: 'threw' }],
    ['a rejected promise', () => Promise.reject('no'), { kind: 'threw' }],
  ])('reports %s', async (_, tick, outcome) => {
    expect(await runMilestone(milestone, { tick }, defaultRandomOptions)).toMatchObject(outcome);
  });
});
