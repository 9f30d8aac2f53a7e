/**
 * Tests that saved data is there when the log is opened again: all kinds of plain data, and the last value of each field.
 * A first attempt passes: there are at most ten saves, and no field is removed.
 */
import { allCoroutinesBlocked } from '@weekend/concurrency';
import type { Saved } from '@weekend/log-store';
import { type Changes, findDifference } from '@weekend/protocol';
import { checkInstruction } from '../../../step-notes.ts';
import { withArgumentNote } from '../changed-argument.ts';
import { event, failure } from '../check.ts';
import { checkSameData } from '../check-restored.ts';
import type { SaveSequence } from '../save-sequences.ts';
import { type ScenarioStep, scenarios } from '../scenario.ts';
import { oldestFirst } from '../session.ts';
import { shortestOf } from '../shortest.ts';
import { shown } from '../shown.ts';
import type { DataTopic } from '../texts/mistakes.en.ts';

export const saveAndRestore = withArgumentNote(scenarios(() => [...fewSaves(), followsInstructions]));

export const fewSaves = (): ScenarioStep[] => [
  emptyStore,
  saved({ currentTerm: 1, votedFor: 'n1' }),
  saved({ currentTerm: 1, votedFor: 'n1' }, { currentTerm: 2 }, { votedFor: null }, {}),
  allPlainData,
  restoresRestarts(4),
  callerReusesObject,
  callerChangesObject,
  callerChangesWaitingObjects,
  callerChangesResult,
  savesDuringWrite(0),
  savesDuringWrite(1),
  twoLogsAtOnce,
];

/** Saves the changes of each step one after another, and restarts the log store after each step. */
export const restoresSteps = (topic: DataTopic, steps: SaveSequence): ScenarioStep =>
  shortestOf(steps, undefined, async (scenario, first, sequence) => {
    let session = first;
    for (const { saves } of sequence) {
      await session.saveOneByOne(...saves);
      session = await scenario.restart(session, topic);
    }
  });

export const restoresSaves = (topic: DataTopic, ...saves: Changes<Saved>[]) => restoresSteps(topic, [{ saves }]);

const saved = (...saves: Changes<Saved>[]): ScenarioStep => restoresSaves('values', ...saves);

const emptyStore: ScenarioStep = async (scenario) => {
  checkSameData(await scenario.start(new Map(), []).open(), {}, 'empty');
};

const allPlainData = saved({
  text: 'a "quote", a \\, a /, a\nline, a \0 and ünï 漢 😀 \ud800',
  characters: String.fromCharCode(...Array(256).keys(), 0x2028, 0x2029, 0xfeff, 0xfffd, 0xffff),
  escapes: ['\\n', '\\u0000', '%41%', '$&', 'e\u0301', '\\'],
  empty: ['', [], {}],
  emptyText: '',
  emptyList: [],
  emptyObject: {},
  zero: 0,
  no: false,
  numbers: [0, -1, 0.5, 1e21, 2 ** 53],
  yes: [true, false, null],
  deep: { a: [{ b: { c: [1, [2, [3]]] } }] },
  'a field: with/odd "signs"': 'ü',
  constructor: 1,
  'ünï 漢 😀': 1,
  '': 'empty name',
  text2: ['similar name'],
  date: '2024-01-02T03:04:05.000Z',
  marker: '__deleted__',
  onlyFrom: { from: 1 },
  onlyItems: { from: 'n1', items: [1] },
  nestedTail: { log: { from: 1, items: [1] } },
});

/** Restarts the log store `count` times, each time after two saves. */
export const restoresRestarts = (count: number): ScenarioStep =>
  restoresSteps(
    'restarts',
    Array.from({ length: count }, (_, i) => ({ saves: [{ currentTerm: i + 1 }, { [`field${i + 1}`]: 'x' }] })),
  );

/** The caller may change its object as soon as the call has returned. */
const callerChangesObject: ScenarioStep = async (scenario) => {
  const session = await scenario.open();
  const changes = { currentTerm: 1, peers: ['n1', 'n2'] };
  await session.saveAndChange(changes, () => {
    changes.peers.push('n3');
    changes.currentTerm = 7;
  });
  await scenario.restart(session, 'copy');
};

/** The caller has one object and one list, and saves them again after each change. */
const callerReusesObject: ScenarioStep = async (scenario) => {
  const session = await scenario.open();
  const changes = { currentTerm: 0, peers: [] as string[] };
  for (const peer of ['n1', 'n2']) {
    changes.currentTerm += 1;
    changes.peers.push(peer);
    await session.saveOneByOne(changes);
  }
  await scenario.restart(session, 'reused', { currentTerm: 2, peers: ['n1', 'n2'] });
};

/** The caller also changes its objects while the saves still wait for the disk. */
const callerChangesWaitingObjects: ScenarioStep = async (scenario) => {
  const session = await scenario.open(oldestFirst);
  const all = [1, 2, 3].map((currentTerm) => ({ currentTerm, peers: { voters: ['n1'] } }));
  for (const changes of all) session.save(changes);
  for (const changes of all) session.changeArgument(changes, () => changes.peers.voters.push('n2'));
  await session.runDisk(1);
  for (const changes of all)
    session.changeArgument(changes, () => Object.assign(changes, { currentTerm: 7, peers: 'changed' }));
  session.note(event('arguments-changed', { changes: shown(all[2]) }));
  await session.finishSaves();
  await scenario.restart(session, 'copy', { currentTerm: 3, peers: { voters: ['n1'] } });
};

/** A node changes the list that `open` returned, and saves the end of it. */
const callerChangesResult: ScenarioStep = async (scenario) => {
  const first = await scenario.open();
  await first.saveOneByOne({ currentTerm: 1, log: ['a'], deep: { inner: [1] } });
  const session = scenario.start(first.store.contents, [event('restart')]);
  const restored = await session.open();
  await session.saveOneByOne({ currentTerm: 2, log: { from: 1, items: ['b'] } });
  const path = findDifference(restored, session.returned, 'saved');
  if (path !== undefined) throw failure('returned-data-changed', { path });
  session.note(event('result-changed'));
  Object.assign(session.returned, { currentTerm: 9, deep: 'changed' });
  (session.returned.log as string[]).push('x', 'y');
  await session.saveOneByOne({ votedFor: 'n1' }, { log: { from: 2, items: ['c'] } });
  await scenario.restart(session, 'result');
};

/** Makes the saves of `twoLogsAtOnce` in one log, so that a mistake in them does not look like a shared variable. */
const savesDuringWrite =
  (diskSteps: number): ScenarioStep =>
  async (scenario) => {
    const session = await scenario.open(oldestFirst);
    for (let i = 0; i < 3; i += 1) {
      session.save({ currentTerm: i });
      await session.runDisk(diskSteps);
    }
    await session.finishSaves();
    await scenario.restart(session, 'busy');
  };

/** Two logs are open on two stores, and both disks are busy. */
const twoLogsAtOnce: ScenarioStep = async (scenario) => {
  const first = await scenario.open(oldestFirst);
  const second = await scenario.open(oldestFirst);
  for (let i = 0; i < 3; i += 1) {
    first.save({ currentTerm: i });
    second.save({ votedFor: `n${i}` });
    await first.runDisk(1);
  }
  await second.finishSaves();
  await first.finishSaves();
  for (const session of [first, second]) await scenario.restart(session, 'two-logs');
};

/** Checks the instructions of step 1 that only a later step would test. */
const followsInstructions: ScenarioStep = async (scenario) => {
  const first = await scenario.open(oldestFirst);
  first.save({ currentTerm: 1 });
  await allCoroutinesBlocked();
  checkInstruction('save-waits', first.isDone(0), false);
  await first.finishSaves();
  const second = scenario.start(first.store.contents, [event('restart')]);
  await second.open();
  await second.saveOneByOne({ currentTerm: 2 });
  const [a = Number.NaN, b = Number.NaN] = [...second.store.contents.keys()].map(Number);
  // Another design can have keys that are no numbers.
  if (Number.isInteger(b - a)) checkInstruction('next-key', Math.abs(b - a), 1);
};
