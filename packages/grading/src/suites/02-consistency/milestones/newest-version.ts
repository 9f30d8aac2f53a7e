/** Tests that the last write wins: all replicas choose the same one of two versions, whichever arrived first. */
import type { Consistency, Eventual, Version } from '@weekend/consistency';
import { copyPlainData } from '@weekend/protocol';
import { findMistake } from '../../../find-mistake.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { callChecker } from '../call-checker.ts';
import { check } from '../check.ts';
import { eventual } from '../kinds.ts';
import { runScenarios, withReplicas, written } from '../scenarios.ts';

export const newestVersion: MilestoneTest<Consistency> = (stage) =>
  findMistake(() => {
    checkHigherTimeWins(stage);
    checkOrderDoesNotMatter(stage);
  }) ??
  runScenarios(
    stage,
    eventual,
    ['newest', 'onEventualGet', 'onEventualPut'],
    [readsAndWrites, replacesOwnWrite(stage)],
  );

/** Small times, and times of a real clock that do not fit into 32 bits. */
const times = [0, 5, 9, 10, 2 ** 40 - 1, 2 ** 40];

const versions: readonly Version[] = times.flatMap((time) =>
  ['n1', 'n10', 'n2', 'n9', 'n11'].map((writer) => ({
    value: time === 5 && writer === 'n2' ? null : `${writer} at ${time}`,
    time,
    writer,
  })),
);

function newestOf(stage: Consistency, a: Version, b: Version): Version {
  const answer = callChecker('newest', { a, b }, (own) => written(stage, ['newest']).newest(own.a, own.b));
  const isOneOfThem = [a, b].some(
    ({ value, time, writer }) => answer?.value === value && answer.time === time && answer.writer === writer,
  );
  check(isOneOfThem, 'other-version', { ...formatBoth(a, b), result: JSON.stringify(answer) ?? 'undefined' });
  return answer;
}

function checkHigherTimeWins(stage: Consistency): void {
  for (const a of versions)
    for (const older of versions.filter(({ time }) => time < a.time)) {
      // The values must not matter, even if they are equal.
      const b = older.writer === 'n9' ? { ...older, value: a.value } : older;
      check(newestOf(stage, a, b).time === a.time, 'older-version-wins', formatBoth(a, b));
      check(newestOf(stage, b, a).time === a.time, 'older-version-wins', formatBoth(b, a));
    }
}

function checkOrderDoesNotMatter(stage: Consistency): void {
  for (const a of versions)
    for (const b of versions) {
      const [one, other] = [newestOf(stage, a, b), newestOf(stage, b, a)];
      const values = { ...formatBoth(a, b), first: formatVersion(one), second: formatVersion(other) };
      check(one.value === other.value, 'order-of-arguments', values);
    }
  for (const a of versions.slice(0, 5))
    for (const b of versions.slice(0, 5))
      for (const c of versions.slice(0, 5)) {
        const one = newestOf(stage, newestOf(stage, a, b), c);
        const other = newestOf(stage, a, newestOf(stage, b, c));
        const winners = { first: formatVersion(one), second: formatVersion(other) };
        check(one.value === other.value, 'no-total-order', { ...formatBoth(a, b), c: formatVersion(c), ...winners });
      }
}

const formatBoth = (a: Version, b: Version) => ({ a: formatVersion(a), b: formatVersion(b) });

const formatVersion = ({ time, writer }: Version): string => `(time ${time}, writer ${writer})`;

const readsAndWrites = withReplicas<Eventual>(['n1'], (cluster) => {
  cluster.reads('n1', 'x', null, 'never-written');
  cluster.answered(cluster.put('n1', 'x', 'a'), 'accepts-writes');
  cluster.reads('n1', 'x', 'a', 'written-here');
  cluster.reads('n1', 'y', null, 'separate-keys');
  for (const value of ['b', 'c', 'a']) {
    cluster.put('n1', 'x', value);
    cluster.reads('n1', 'x', value, 'writer-knew-a');
  }
  cluster.answered(cluster.put('n1', 'x', 'a'), 'accepts-writes');
  cluster.answered(cluster.put('n1', 'y', null), 'accepts-writes');
  cluster.put('n1', 'x', '');
  cluster.reads('n1', 'x', '', 'empty-string');
  cluster.answered(cluster.put('n1', 'x', null), 'accepts-writes');
  cluster.reads('n1', 'x', null, 'deleted');
  cluster.put('n1', 'x', 'b');
  cluster.reads('n1', 'x', 'b', 'written-here');
});

/** The clock does not move between these writes. Each must still win, or gossip brings the older value back. */
const replacesOwnWrite = (stage: Consistency) =>
  withReplicas<Eventual>(['n1'], (cluster) => {
    const stored = (): Version | undefined => copyPlainData(cluster.sim.state('n1')?.entries?.x);
    for (const value of ['b', 'a', 'c', 'd']) {
      const old = stored();
      cluster.put('n1', 'x', value);
      const next = stored();
      if (!old || !next) continue;
      const wins = [newestOf(stage, old, next), newestOf(stage, next, old)].every((each) => each.value === next.value);
      check(wins, 'write-not-newer', { oldTime: old.time, newTime: next.time });
    }
  });
