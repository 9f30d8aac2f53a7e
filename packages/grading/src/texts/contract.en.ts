/** Mistakes that are possible in several stages, in English. */
import { list } from './english.ts';
import type { MistakeTexts } from './texts.ts';

export const contract = {
  /** `field`: the first part of the result that differed. `places`: suspicious lines, such as ``election.ts:12 (`Math.random`)``. */
  'not-deterministic': ({ field, places }: { field: string; places: readonly string[] }) => ({
    found: `${field ? `The test ran your handler twice, with the same state and the same event. The two results differed in \`${field}\`.` : 'The test ran your code twice with the same events. The two runs gave different results. The test cannot tell which handler caused the difference.'}${places.length === 0 ? '' : ` Look at ${list(places)}.`}`,
    expected: 'both runs give the same result, because a handler uses only `state`, its arguments and `world`.',
    rule: 'A handler uses only `state`, its arguments and `world`',
    hint: 'Look for `Date`, `Math.random`, a variable outside the handlers, or one object stored in two places. Use `world` and fields of `state` instead.',
    ...(isInStateMachine(field) && {
      expected: 'both runs give the same data. Otherwise, nodes that apply the same entries get different data.',
      rule: 'Raft §2: replicated state machines',
      hint: 'Calculate this value only from `entry`, `index` and `state.kv.machine`. Each node applies the entry at another time, so `apply` must not store a time or a random number, not even one from `world`.',
    }),
  }),
  /** `path`: the position of the value, such as `state.role.votes`. */
  'not-plain-data': ({ path }: { path: string }) => ({
    found: `Your code put a value that is not plain data into \`${path}\`.`,
    expected:
      'the state, saved data and messages contain only plain data: objects, arrays, strings, finite numbers, booleans and null.',
    rule: 'State and messages are plain data',
    hint: 'What is this value? If it is `NaN`, look for a calculation with `undefined`. If it is a `Set` or a `Map`, use an array or an object.',
  }),
  'array-hole': ({ path }: { path: string }) => ({
    found: `Your code left a hole in an array: \`${path}\` is undefined.`,
    expected: 'each index of an array in the state has a value.',
    rule: 'State and messages are plain data',
    hint: '`delete list[i]` does not make an array shorter. Use `splice`, `slice` or `filter` instead.',
  }),
  'stored-twice': ({ first, second }: { first: string; second: string }) => ({
    found: `Your code stored the same object in \`${first}\` and in \`${second}\`.`,
    expected: 'each field has its own object. Otherwise, a change to one field also changes the other.',
    rule: 'State and messages are plain data',
    hint: 'An assignment does not copy an object. Which line stores this object a second time?',
  }),
  /** `value` is written as JSON, `type` in the notation of TypeScript. */
  'wrong-type': ({ path, value, type }: { path: string; value: string; type: string }) => ({
    found: `Your code produced a value of the wrong type: \`${path}\` is ${value}.`,
    expected: `\`${path}\` has the type \`${type}\`.`,
    rule: 'States and messages have the fields that their types define',
    hint: 'Which line writes this field, and where does the value come from?',
  }),
  'wrong-result-type': ({ handler, value, type }: { handler: string; value: string; type: string }) => ({
    found: `\`${handler}\` returned ${value}.`,
    expected: `\`${handler}\` returns a value of the type \`${type}\`.`,
    rule: 'A function returns the type that it declares',
    hint: 'Does each path end with a `return` of this type? If the right value is inside your result, return only that part.',
  }),
  'async-handler': ({ handler }: { handler: string }) => ({
    found: `\`${handler}\` returned a promise.`,
    expected: 'a handler is not async, because the node does not wait for it.',
    rule: 'A handler has finished when it returns',
    hint: 'Remove `async` and `await`. If something has to happen later, start a timer with `world.setTimer`.',
  }),
  'returned-value': ({ handler, value }: { handler: string; value: string }) => ({
    found: `\`${handler}\` returned ${value}.`,
    expected: 'a handler returns nothing. It changes `state`, and replies with `world.send`.',
    rule: 'A handler returns nothing',
    hint: 'Does your handler create a new state? Change the fields of the given one instead.',
  }),
  'no-receiver': () => ({
    found: 'The receiver of a message was not the name of one node.',
    expected: '`world.send(receiver, message)`. To reach several nodes, call it once for each.',
    rule: 'Each message has one receiver',
    hint: 'Which receivers does your code pass or return? A reply goes to the sender.',
  }),
  /** Effects are saves, messages and timers. */
  'too-many-effects': ({ most }: { most: number }) => ({
    found: `Your handler called \`world\` more than ${most} times for one event.`,
    expected: 'a few messages and timers for each event.',
    rule: 'A handler does little for each event',
    hint: 'Look for a loop that sends or saves more in each round.',
  }),
  'too-much-data': () => ({
    found: 'Your handler left too much data in the state or in its messages.',
    expected: 'a few kilobytes.',
    rule: 'States and messages are small',
    hint: 'Which array grows with each event? Which of its elements does the node still need?',
  }),
  /** A note of `grade`. `path`: where a value contains itself. It is empty for the other limits. */
  'sandbox-limit': ({ handler, path }: { handler: string; path: string }) => ({
    found: `${path ? `After \`${handler}\`, \`${path}\` contains itself, or is nested too deeply` : `\`${handler}\` calls \`world\` too often, or produces a value that is too large or cannot be read`}. This test passes here, but it can fail when your mentor grades the class.`,
    expected: 'small values of plain data, in which no object contains itself.',
  }),
  /** Only `class grade` has this mistake. `detail` is English, and appears only in JSON. */
  'unreadable-value': (_: { detail: string }) => ({
    found: 'The grader of the class could not read a value from your code in this test.',
    expected: 'small values of plain data: objects, arrays, strings, numbers, booleans and null.',
    rule: 'The grader can read all values',
    hint: 'Grade the file on your own computer, and read the warnings. If it passes there without a warning, ask your mentor.',
  }),
  threw: ({ error, place, caller, rewriteAt }: Thrown) => ({
    found: `Your code threw "${error}"${place === undefined ? '' : ` at ${place}`}${caller ? `, called at ${caller}` : ''}.`,
    expected: 'this test runs without an error.',
    hint: thrownHints[classifyThrown({ error, caller })],
    ...(rewriteAt && { hint: `The warning for ${rewriteAt} says what to write.` }),
  }),
  'threw-elsewhere': ({ error }: { error: string }) => ({
    found: `The framework threw "${error}" while it used the results of your code.`,
    expected: 'results, messages and a state that the framework can use.',
    hint: sendsToPosition(error)
      ? thrownHints.position
      : 'What did your functions return, send or write to `state` just before?',
  }),
  'shared-between-nodes': ({ by, other, path }: { by: string; other: string; path: string }) => ({
    found: `Your handler ran on ${by}. This also changed \`${path}\` on another node, ${other}.`,
    expected: `a handler changes only the state of its own node. So ${by} and ${other} must not share an object.`,
    rule: 'A handler uses only `state`, its arguments and `world`',
    hint: 'Is an object from a variable outside the handlers, or from a message, stored in `state` without a copy?',
  }),
  /** Only stages with async functions have this mistake. `error`: the message. */
  'unhandled-rejection': ({ error, place }: { error: string; place?: string }) => ({
    found: `A promise failed with "${error}"${place === undefined ? '' : ` at ${place}`}, and no code was waiting for it.`,
    expected: 'your code awaits every promise or handles its error. Otherwise Node.js ends the process.',
    rule: 'Every failed promise is handled',
    hint: 'Which promise does your code start without `await`, `return` or `catch`?',
  }),
} satisfies MistakeTexts;

/** Lines of the student's file. `caller` has called the function of `place`. The warning at `rewriteAt` has the corrected code. */
type Thrown = { error: string; place?: string; caller?: string | undefined; rewriteAt?: string };

const thrownHints = {
  position: '`for … in` gives the positions in an array. Use `for … of` for its elements.',
  name: 'Check the spelling of this name. Is it imported, or declared above this line and not in another block?',
  call: 'Are the arguments of this call right? If so, which value in the line that threw is not what you expected?',
  line: 'Which value in this line is not what you expected?',
};

export function classifyThrown({ error, caller }: Thrown): keyof typeof thrownHints {
  if (sendsToPosition(error)) return 'position';
  if (error.startsWith('ReferenceError')) return 'name';
  return caller ? 'call' : 'line';
}

export const sendsToPosition = (error: string): boolean => /Cannot send \w+ to \d:/.test(error);

export const isInStateMachine = (field: string): boolean => field.startsWith('state.kv.machine');
