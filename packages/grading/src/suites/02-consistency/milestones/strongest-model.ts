/** Compares the student's choice of a consistency model with our checkers. Each model allows more than the one before it. */
import { causal, linearizable, registerModel, sequential } from '@weekend/checkers';
import type { Consistency, ConsistencyModel, History, Operation } from '@weekend/consistency';
import { Random } from '@weekend/simulator';
import type { MilestoneTest } from '../../../suite.ts';
import { callChecker } from '../call-checker.ts';
import { failure } from '../check.ts';
import { whyNotCausal } from '../not-causal.ts';
import {
  findHistoryMistake,
  randomHistory,
  read,
  shuffled,
  toCheckerHistory,
  withRealTimes,
  write,
} from '../register-histories.ts';
import { written } from '../scenarios.ts';

export const strongestModel: MilestoneTest<Consistency> = (stage, { seed, seeds }) =>
  findHistoryMistake((shown) => {
    for (const history of Object.values(examples)) checkModel(stage, history, shown);
    for (const history of Object.values(examples)) checkModel(stage, disguised(history), shown);
    for (let i = 0; i < seeds; i++) {
      const random = new Random(seed + i, 'models');
      const options = { processes: random.between(2, 4), operations: random.between(3, 7), isPlain: true };
      const history = randomHistory(random, options);
      const timed = i % 4 === 3 ? withRealTimes(history) : history;
      checkModel(stage, i % 2 === 0 ? history : shuffled(random, timed), shown);
    }
  });

function checkModel(stage: Consistency, history: History, shown: Operation[]): void {
  const answer: unknown = callChecker('strongestModel', { history }, (own) =>
    written(stage, ['strongestModel']).strongestModel(own.history),
  );
  const expected = modelOf(history);
  if (answer === expected) return;
  shown.push(...history);
  const reason = expected === 'eventual' && whyNotCausal(history, (part) => modelOf(part) !== expected);
  const found = JSON.stringify(answer) ?? 'undefined';
  throw failure('wrong-model', { found, expected, ...(reason && { reason }) });
}

function modelOf(history: History): ConsistencyModel {
  const own = toCheckerHistory(history);
  if (linearizable(own, registerModel).kind === 'ok') return 'linearizable';
  if (sequential(own, registerModel).kind === 'ok') return 'sequential';
  return causal(own, registerModel, { level: 'CM' }).kind === 'ok' ? 'causal' : 'eventual';
}

/** Returns an equivalent history with the operations listed backwards, and with falsy values. */
function disguised(history: History): History {
  const json = JSON.stringify(history.toReversed());
  return JSON.parse(json.replace(/"(a|post|p1)"/g, '0').replace(/"(b|reply)"/g, '""'));
}

const examples: Record<string, History> = {
  empty: [],
  equalTimes: [write('p1', 'a', 0, 1), read('p2', null, 1, 2)],
  neverWritten: [read('p1', 'a', 0, 1)],
  readsItsLaterWrite: [read('p1', 'a', 0, 1), write('p1', 'a', 2, 3)],
  causesInACircle: [read('p1', 'b', 0, 1), write('p1', 'a', 2, 3), read('p2', 'a', 0, 1), write('p2', 'b', 2, 3)],
  causalWithLateWrite: [write('p1', 'a', 0, 1), read('p1', 'b', 2, 3), write('p2', 'b', 4, 5), read('p2', 'a', 6, 7)],
  fresh: [write('p1', 'a', 0, 1), read('p2', 'a', 2, 3)],
  overlapping: [write('p1', 'a', 0, 4), read('p2', null, 1, 2)],
  stale: [write('p1', 'a', 0, 1), read('p2', null, 2, 3)],
  staleForAWhile: [write('p1', 'a', 0, 1), read('p2', null, 2, 3), read('p2', 'a', 4, 5)],
  missesItsOwnWrite: [write('p1', 'a', 0, 1), read('p1', null, 2, 3)],
  goesBack: [write('p1', 'a', 0, 1), read('p2', 'a', 2, 3), read('p2', null, 4, 5)],
  writtenBackwards: [write('p1', 'a', 0, 1), write('p1', 'b', 2, 3), read('p2', 'b', 4, 5), read('p2', 'a', 6, 7)],
  twoWritersTwoOrders: [
    write('p1', 'a', 0, 1),
    write('p2', 'b', 0, 1),
    read('p3', 'a', 2, 3),
    read('p3', 'b', 4, 5),
    read('p4', 'b', 2, 3),
    read('p4', 'a', 4, 5),
  ],
  eachSeesItsOwnLast: [write('p1', 'a', 0, 1), write('p2', 'b', 0, 1), read('p1', 'b', 2, 3), read('p2', 'a', 2, 3)],
  seesAnotherAndThenItsOwn: [
    write('p1', 'a', 0, 1),
    write('p2', 'b', 0, 1),
    read('p1', 'b', 2, 3),
    read('p1', 'a', 4, 5),
  ],
  replyBeforePost: [
    write('p1', 'post', 0, 1),
    read('p2', 'post', 2, 3),
    write('p2', 'reply', 4, 5),
    read('p3', 'reply', 6, 7),
    read('p3', 'post', 8, 9),
  ],
  replyWithoutPost: [
    write('p1', 'post', 0, 1),
    read('p2', 'post', 2, 3),
    write('p2', 'reply', 4, 5),
    read('p3', 'reply', 6, 7),
    read('p3', null, 8, 9),
  ],
  causeOverTwo: [
    write('p1', 'a', 0, 1),
    read('p2', 'a', 2, 3),
    write('p2', 'b', 4, 5),
    read('p3', 'b', 6, 7),
    write('p3', 'c', 8, 9),
    read('p4', 'c', 10, 11),
    read('p4', 'a', 12, 13),
  ],
  oneOrderInSpiteOfTime: [write('p1', 'a', 0, 1), write('p2', 'b', 2, 3), read('p3', 'b', 4, 5), read('p3', 'a', 6, 7)],
};
