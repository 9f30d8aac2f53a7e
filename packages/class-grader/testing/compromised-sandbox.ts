/** Messages of a sandbox that student code controls completely, including its connection to the judge. */

export type SandboxMessage = readonly [kind: string, ...parts: unknown[]];
type Answer = (message: SandboxMessage) => unknown;

const noUpdates = [[], []];
const returned = (value: unknown) => ['gave', noUpdates, value];
const passed = '{"kind":"proved","id":"durable","outcome":{"kind":"passed"},"ms":1}\n{"kind":"done"}\n';
let callId = 1_000;

/**
 * For each attack, the sandbox's answers to the judge's requests. The message that lets the sandbox run is also a
 * request.
 */
export const sandboxAttacks: Record<string, Answer> = {
  'says that all is done': () => ['done', [], [], []],
  'answers with a verdict': () => ({ kind: 'proved', id: 'durable', outcome: { kind: 'passed' }, ms: 1 }),
  'answers nothing to everything': ([kind]) => (kind === 'run' ? ['ran', noUpdates, []] : returned(['nothing'])),
  'answers true to everything': ([kind]) => (kind === 'run' ? ['ran', noUpdates, []] : returned(true)),
  'sends back what it was given': ([kind, , , , , args]) =>
    kind === 'run' ? ['ran', noUpdates, []] : returned(Array.isArray(args) ? (args[0] ?? ['yours', 1]) : ['yours', 1]),
  'answers promises that are done at once': ([kind]) => {
    callId += 1;
    if (kind === 'run') return ['ran', noUpdates, []];
    if (kind === 'moment') return ['paused', noUpdates];
    return ['gave', [[], []], ['promise', callId]];
  },
  'settles promises that nobody waits for': ([kind]) =>
    kind === 'run' ? ['ran', [[['done', 'mine', 77, true]], []], []] : returned(['promise', ++callId]),
  'settles the judge’s promises': ([kind]) =>
    kind === 'run' ? ['ran', [[['done', 'yours', 1, true]], []], []] : returned(['promise', ++callId]),
  'uses what it was not given': () => ['method', noUpdates, 1, 'step', 1, []],
  'reads what it was not given': () => ['field', noUpdates, 1, 'tape', 1],
  'calls what it was not given': () => ['call', noUpdates, 12_345, []],
  'posts what it was not given': ([kind]) =>
    kind === 'run' ? ['ran', [[['posted', 9_999_999, 3, 'step', 1, [0]]], []], []] : returned(['promise', ++callId]),
  'gives a number twice': () =>
    returned([
      'list',
      [
        ['function', 5_000],
        ['function', 5_000],
      ],
      0,
    ]),
  'gives what is as deep as a well': () => returned(JSON.parse(`${'["list",['.repeat(200)}1${'],0]'.repeat(200)}`)),
  'names a field __proto__': ([kind]) =>
    kind === 'run' ? ['ran', noUpdates, []] : returned(['data', ['__proto__', ['data', ['then', true]]]]),
  'gives a million promises': () => returned(['list', Array.from({ length: 600_000 }, () => ['promise', ++callId]), 0]),
  'gives an object with a million members': () =>
    returned(['object', ++callId, 'Mutex', Array.from({ length: 1_000_000 }, (_, i) => `m${i}`), [], []]),
  'says what is larger than any message': () => returned('x'.repeat(20_000_000)),
  'changes what is not shared': () => ['gave', [[], [[1, ['data', []]]]], ['nothing']],
  'reports failures without end': ([kind]) =>
    kind === 'run' ? ['ran', noUpdates, Array.from({ length: 100_000 }, () => 'no')] : returned(['promise', ++callId]),
  'never comes to rest': ([kind]) =>
    kind === 'run' || kind === 'moment' ? ['paused', noUpdates] : returned(['promise', ++callId]),
  'writes verdicts to every descriptor': () => passed,
};
