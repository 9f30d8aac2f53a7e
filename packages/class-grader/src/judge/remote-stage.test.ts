/**
 * Tests that the judge validates all messages from a sandbox. An invalid message ends the judge and changes no data
 * of the judge.
 */
import { ContractViolation, NotWritten, Turn } from '@weekend/protocol';
import { expect, test } from 'vitest';
import type { JsonChannel } from '../wire/json-channel.ts';
import { RemoteStage } from './remote-stage.ts';

class JudgeEnded extends Error {}

const noEffects: unknown[] = [];
const withEffects = (...effects: unknown[]) => ['done', [], [], effects];

/** Creates a stage with one handler, whose sandbox sends these answers to any request. */
function stageOf(...answers: unknown[]) {
  const sentMessages: unknown[] = [];
  const line = {
    send: (document: unknown) => sentMessages.push(JSON.parse(JSON.stringify(document))),
    receive: () => (answers.length > 0 ? JSON.parse(JSON.stringify(answers.shift())) : undefined),
  } as unknown as JsonChannel;
  const endJudge = (reason: string | undefined): never => {
    throw new JudgeEnded(reason ?? 'gone');
  };
  const folders = { inside: 'file:///submission/', here: 'file:///class/ada/' };
  const remote = new RemoteStage(['onTimer'], { line, folders, answered: () => {}, onEnd: endJudge });
  return { remote, onTimer: remote.handlers.onTimer as (...args: unknown[]) => unknown, sentMessages };
}

const world = () => new Turn<never>(42, () => 1);

test('a valid answer changes the state and has its effects', () => {
  const { onTimer, sentMessages } = stageOf([
    'done',
    [[2, 'fields', ['term', 2], []]],
    [],
    [
      ['save', { term: 2, votedFor: '\0' }],
      ['send', 'n2', { kind: 'note' }],
      ['setTimer', 'tick', 1, 2],
      ['clearTimer', 'tock'],
    ],
  ]);
  const state = { term: 1 };
  const request = world();
  expect(onTimer(state, 'tick', request)).toBe(undefined);
  expect(sentMessages).toEqual([['call', 0, [[2, 'object', ['term', 1]]], [[2], 'tick', ['world']], 42, 0, false]]);
  expect(state).toEqual({ term: 2 });
  expect(request.saves).toStrictEqual([{ term: 2, votedFor: undefined }]);
  expect(request.sends).toEqual([{ to: 'n2', message: { kind: 'note' } }]);
  expect(request.timers).toEqual([{ timer: 'tick', range: { min: 1, max: 2 } }, { timer: 'tock' }]);
});

test('random numbers come from the judge', () => {
  const { onTimer, sentMessages } = stageOf(['draw', 3], withEffects());
  onTimer({}, 'tick', world());
  expect(sentMessages[1]).toEqual(['drawn', 1]);
});

test('a function among the arguments sees the earlier changes', () => {
  const { onTimer, sentMessages } = stageOf(
    ['ask', 0, [[2, 'fields', ['term', 2], []]], ['x'], noEffects],
    withEffects(),
  );
  const state = { term: 1 };
  onTimer(state, world(), (command: string) => `${command}${state.term}`);
  expect(sentMessages[1]).toEqual(['gave', [], 'x2']);
});

test('errors keep their type, with the stack of the student’s file', () => {
  const frames = [
    '    at onVote (file:///submission/election.ts:12:5)',
    '    at file:///app/packages/protocol/src/turn.ts:1:1',
    '    at evil (file:///submission/../../etc/passwd\u001b[2J:1:1)',
  ];
  const { onTimer } = stageOf(['threw', { name: 'TypeError', message: 'no\u001b[2J vote', frames }, [], noEffects]);
  const thrown = (() => {
    try {
      return onTimer({});
    } catch (error) {
      return error as Error;
    }
  })() as Error;
  expect(thrown.message).toBe('no\ufffd[2J vote');
  expect(thrown.stack).toBe('TypeError: no\ufffd[2J vote\n    at onVote (file:///class/ada/election.ts:12:5)');
  expect(() =>
    stageOf(['threw', { name: 'NotWritten', message: 'later', frames: [] }, [], noEffects]).onTimer({}),
  ).toThrow(NotWritten);
  expect(() => stageOf(['broken', 'state.votes is a Set', null]).onTimer({})).toThrow(ContractViolation);
});

test.for<[string, unknown]>([
  ['nothing', undefined],
  ['text', 'passed'],
  ['a verdict', { kind: 'proved', outcome: { kind: 'passed' } }],
  ['an answer to another question', ['loaded', []]],
  ['a kind that every object has', ['constructor']],
  ['an answer with too little', ['done', []]],
  ['an answer with too much', ['done', [], [], noEffects, 1]],
  ['an object that nobody knows', ['done', [], [99], noEffects]],
  ['a function that it was not given', ['ask', 7, [], [], noEffects]],
  ['a choice without options', ['draw', 0]],
  ['a choice of a billion', ['draw', 1e9]],
  ['a message without an end', withEffects(...Array.from({ length: 10_001 }, () => ['send', 'n2', {}]))],
  ['a message as deep as a well', withEffects(['send', 'n2', JSON.parse(`${'{"x":'.repeat(200)}1${'}'.repeat(200)}`)])],
  ['an effect that is none', withEffects('save')],
  ['an effect with another method', withEffects(['constructor', 1])],
  ['a call of another method', ['ask', ['constructor', true], [], [], noEffects]],
  ['an unknown object as an argument', ['ask', ['send', true], [], [[99]], noEffects]],
  ['a change of what it was not given', ['done', [[8, 'fields', ['x', 1], []]], [], noEffects]],
])('a sandbox that sends %s ends the judge', ([, answer]) => {
  expect(() => stageOf(answer).onTimer({ term: 1 }, 'tick', world())).toThrow(JudgeEnded);
});

test('an unhandled rejection in the sandbox reaches the judge, with the student’s line', () => {
  const rejection = { name: 'TypeError', message: 'no vote', frames: ['at file:///submission/election.ts:7:1'] };
  const { remote } = stageOf(['settled', rejection], ['settled', null]);
  const stacks = remote.settle().map((error) => (error as Error).stack);
  expect(stacks).toEqual([expect.stringMatching(/^TypeError: no vote\s+at file:...class.ada.election.ts:7:1$/)]);
  expect(remote.settle()).toEqual([]);
});

test('only a handler with a world can use it', () => {
  expect(() => stageOf(withEffects(['send', 'n2', {}])).onTimer({})).toThrow(JudgeEnded);
});

test.for<['send' | 'setTimer' | 'save', ...unknown[]]>([
  ['send', 'n2', 'vote'],
  ['send', null, {}],
  ['setTimer', 7, 1, 2],
  ['setTimer', 'tick', 1],
  ['save', 'term'],
])('the suite’s world decides about %j', ([method, ...args]) => {
  const [inClass, atHome] = [world(), world()];
  stageOf(withEffects([method, ...args])).onTimer({}, inClass);
  Reflect.apply(atHome[method], atHome, args);
  expect(inClass).toStrictEqual(atHome);
});

test('a test in which the world refuses a deferred call runs again, and the error gets the student’s line', async () => {
  const passedOn = { name: 'RangeError', message: '', frames: ['at file:///submission/election.ts:7:1'], failure: 0 };
  const { remote, onTimer, sentMessages } = stageOf(
    withEffects(['setTimer', 'tick', -1]),
    ['settled', null],
    ['ask', ['setTimer', true], [], ['tick', -1], noEffects],
    ['threw', passedOn, [], noEffects],
  );
  const error = await remote.run(() =>
    Promise.resolve()
      .then(() => onTimer(world()))
      .catch((thrown) => thrown),
  );
  expect(sentMessages[2]).toEqual(['call', 0, [], [['world']], 42, 0, true]);
  expect(error).toBeInstanceOf(RangeError);
  expect((error as Error).stack).toContain('at file:///class/ada/election.ts:7:1');
});

test('the changes of a handler before its notWritten() count', () => {
  const state = { term: 1 };
  const error = { name: 'NotWritten', message: 'later', frames: [] };
  expect(() => stageOf(['threw', error, [[2, 'fields', ['term', 2], []]], noEffects]).onTimer(state)).toThrow(
    NotWritten,
  );
  expect(state).toEqual({ term: 2 });
});
