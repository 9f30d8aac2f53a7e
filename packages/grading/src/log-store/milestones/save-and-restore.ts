/** Tests that saved data is there when the log is opened again: all kinds of plain data, and the last value of each field. */
import type { Saved } from '@weekend/log-store';
import { type Changes, findDifference } from '@weekend/protocol';
import { event, failure } from '../check.ts';
import { checkSameData } from '../check-restored.ts';
import { ownTextsAsData, restoresRandomData } from '../random-data.ts';
import type { SaveSequence } from '../save-sequences.ts';
import { type ScenarioStep, scenarios } from '../scenario.ts';
import { oldestFirst } from '../session.ts';
import { shortestOf } from '../shortest.ts';
import { shown } from '../shown.ts';
import type { DataTopic } from '../texts/mistakes.en.ts';

export const saveAndRestore = scenarios(() => [
  emptyStore,
  saved({ currentTerm: 1, votedFor: 'n1' }),
  saved({ currentTerm: 1, votedFor: 'n1' }, { currentTerm: 2 }, { votedFor: null }, {}),
  allPlainData,
  restoresSaves('many', ...Array.from({ length: 11 }, (_, i) => ({ currentTerm: i + 1 }))),
  restoresSaves('many', ...manySaves),
  restoresSteps('restarts', manyRestarts),
  saved({ '': 1, a: 2, b: 3, c: 4 }, { '': undefined, a: undefined, b: undefined }),
  callerReusesObject,
  restoresRandomData,
  ownTextsAsData,
  callerChangesObject,
  callerChangesWaitingObjects,
  callerChangesResult,
  twoLogsAtOnce,
]);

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

const manySaves = Array.from({ length: 25 }, (_, i) => ({ currentTerm: i, [`field ${i % 7}`]: i }));

const manyRestarts = Array.from({ length: 12 }, (_, i) => ({
  saves: [{ currentTerm: i + 1 }, { [`field${i + 1}`]: 'x' }],
}));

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
  for (const changes of all) changes.peers.voters.push('n2');
  await session.runDisk(1);
  for (const changes of all) Object.assign(changes, { currentTerm: 7, peers: 'changed' });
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
