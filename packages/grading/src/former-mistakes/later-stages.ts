/** The released mistakes of stages 06 and 09 to 12 that have other ids or values today. */
import type { Call } from '../coordinates/texts/values.ts';
import type { Choice, Preemption, Start, WrongMachine } from '../scheduling/texts/values.ts';
import { type FormerMistakes, from, kept, renamed } from './former-mistake.ts';

export const logStore: FormerMistakes = {
  'repeated-close-hangs': renamed('close-hangs'),
  'value-differs': { now: ['restored-data-differs', 'opened-data-changed'], values: { topic: () => 'opened' } },
  'successful-save-lost': renamed('resolved-save-lost'),
  'damage-ignored': renamed('damage-accepted'),
  'save-hangs-on-full-disk': renamed('save-hangs'),
};

export const gossip: FormerMistakes = {
  'dead-at-once': { now: ['silence-ignored'], when: ({ status }) => status === 'dead' },
  'sent-too-rarely': renamed('update-dropped'),
  'refutation-not-sent': renamed('update-dropped'),
  'event-not-forwarded': renamed('update-dropped'),
  'new-update-waits': renamed('update-waits'),
};

/** Returns the function that formats the first or the second coordinate of a call. */
const coordinate =
  (which: 0 | 1) =>
  ({ coordinates }: Call): string =>
    `${coordinates[which].position}, height ${coordinates[which].height}`;

export const coordinates: FormerMistakes = {
  'wrong-distance': { now: ['wrong-distance'], values: { a: coordinate(0), b: coordinate(1) } },
  'wrong-error': { now: ['wrong-error'], values: { own: ({ coordinates }: Call) => coordinates[0].position } },
  'not-a-time': { now: ['wrong-distance'], when: ({ result }: { result: string }) => !result.endsWith(' ms') },
  'other-field-changed': { now: ['other-field-changed'], values: kept('call') },
  'too-few-directions': { now: ['too-few-directions'], values: { dimensions: () => 8 } },
  'random-not-from-choose': renamed('not-repeatable'),
  'invalid-used': renamed('invalid-stored'),
  'invalid-remembered': renamed('invalid-stored'),
  'height-too-low': renamed('wrong-height'),
  'wrong-way': renamed('wrong-move'),
  'moves-equally': renamed('wrong-move'),
  'still-certain': renamed('wrong-error'),
  'still-uncertain': renamed('wrong-error'),
  'error-not-relative': renamed('wrong-error'),
  'error-of-uncertain': renamed('wrong-error'),
  'error-too-large': renamed('wrong-error'),
  'slow-message-used': renamed('wrong-median'),
  'members-mixed': renamed('wrong-median'),
  'change-ignored': renamed('wrong-median'),
};

type Counts = Record<'count' | 'expectedCount', number>;

export const secretSharing: FormerMistakes = {
  'share-count': {
    now: ['wrong-shape'],
    when: (v: Counts) => v.count !== v.expectedCount,
    values: { expected: from('expectedCount'), ...kept('call') },
  },
  'share-length': {
    now: ['wrong-shape'],
    when: (v: Counts) => v.count === v.expectedCount,
    values: { expected: from('expectedLength'), ...kept('call', 'length') },
  },
  'wrong-type': { now: ['wrong-type'], values: kept('call') },
  'no-error': { now: ['no-error'], values: kept('result') },
  'x-changed': { now: ['x-changed'], values: kept('call') },
  'x-zero': { now: ['wrong-x'], when: ({ x }) => x === 0 },
  'x-twice': { now: ['wrong-x'], when: ({ x }) => x !== 0 },
  'random-unused': { now: ['wrong-random-use'], when: ({ bytes }) => bytes === 0 },
  'random-reused': { now: ['wrong-random-use'], when: ({ bytes }) => bytes !== 0 },
};

type Room = Pick<Start, 'free' | 'needs'>;

const scarceResource = ({ free, needs }: Room): 'cpu' | 'memory' => (needs.cpu > free.cpu ? 'cpu' : 'memory');
const hasRoom = ({ free, needs }: Room): boolean => needs.cpu <= free.cpu && needs.memory <= free.memory;
const isAmong = (ids: readonly string[], id: Choice['chosen']): boolean => ids.some((each) => each === id);
const isPlaced = ({ chosen }: Choice): boolean => typeof chosen === 'string';

const scoreOf =
  (name: 'best' | 'chosen') =>
  (choice: Choice): number | undefined =>
    choice.scores[choice.candidates.indexOf(choice[name] ?? '')];

const sumOf =
  (name: string) =>
  (values: Readonly<Record<string, readonly number[]>>): number | undefined =>
    values[name]?.reduce((sum, each) => sum + each, 0);

export const scheduling: FormerMistakes = {
  'fits-without-room': {
    now: ['wrong-fit'],
    when: (room: Room) => !hasRoom(room),
    values: { resource: scarceResource, needed: (room: Room) => room.needs[scarceResource(room)] },
  },
  'refuses-a-task-that-fits': {
    now: ['wrong-fit'],
    when: hasRoom,
    values: { isExact: ({ free, needs }: Room) => free.cpu === needs.cpu || free.memory === needs.memory },
  },
  'wrong-packing-score': {
    now: ['wrong-packing-score'],
    values: {
      freeCpu: ({ free, needs }: Room) => free.cpu - needs.cpu,
      freeMemory: ({ free, needs }: Room) => free.memory - needs.memory,
    },
  },
  'machine-overlooked': { now: ['wrong-machine'], when: (v: Choice) => !isPlaced(v) },
  'unknown-machine': {
    now: ['wrong-machine'],
    when: (v: WrongMachine) => isPlaced(v) && !isAmong(v.machines, v.chosen),
    values: { call: () => 'select' },
  },
  'selected-without-room': {
    now: ['wrong-machine'],
    when: (v: WrongMachine) => isAmong(v.machines, v.chosen) && !isAmong(v.withRoom, v.chosen),
  },
  'not-a-candidate': {
    now: ['wrong-machine'],
    when: (v: WrongMachine) => isAmong(v.withRoom, v.chosen) && !isAmong(v.candidates, v.chosen),
  },
  'better-candidate': {
    now: ['wrong-machine'],
    when: (v: Choice) => isAmong(v.candidates, v.chosen),
    values: { better: from('best'), betterScore: scoreOf('best'), score: scoreOf('chosen') },
  },
  'left-waiting': { now: ['wrong-start'], when: (v: Choice) => !isPlaced(v) },
  'started-without-room': { now: ['wrong-start'], when: (v: Choice & Room) => isPlaced(v) && !hasRoom(v) },
  'not-the-selected-machine': {
    now: ['wrong-start'],
    when: (v: Choice & Room) => isPlaced(v) && hasRoom(v),
    values: { selected: from('best') },
  },
  'unexpected-placement': {
    now: ['unexpected-id'],
    when: ({ call }) => call !== 'preempt',
    values: { task: from('id') },
  },
  'unexpected-victim': { now: ['unexpected-id'], when: ({ call }) => call === 'preempt', values: { task: from('id') } },
  'machine-removed': renamed('machine-added-or-removed'),
  'wrong-resources': { now: ['wrong-resources'], values: { free: from('after') } },
  'needless-conflict': { now: ['needless-conflict'], values: { tasks: ({ task }: Start) => [task] } },
  'still-no-room': { now: ['still-no-room'], values: { tasks: ({ evicted }: Preemption) => evicted } },
  'evicts-an-important-task': { now: ['evicts-an-important-task'], values: { newPriority: from('own') } },
  'gives-up-too-early': { now: ['gives-up-too-early'], values: { tasks: from('lower') } },
  'long-queues': { now: ['long-queues'], values: { waitsFor: sumOf('lengths'), expected: sumOf('shortest') } },
  'wrong-task': { now: ['wrong-task'], values: { expected: from('received') } },
  'worker-twice': {
    now: ['wrong-workers'],
    when: ({ twice }) => typeof twice === 'number',
    values: { worker: from('twice') },
  },
  'unknown-worker': {
    now: ['wrong-workers'],
    when: ({ unknown }) => typeof unknown === 'number',
    values: { worker: from('unknown') },
  },
  'wrong-number-of-workers': {
    now: ['wrong-workers'],
    when: ({ twice, unknown }) => typeof (twice ?? unknown) !== 'number',
    values: { workers: ({ returned }: { returned: readonly number[] }) => returned.length },
  },
};
