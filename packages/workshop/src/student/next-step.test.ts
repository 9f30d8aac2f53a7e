/** Tests the end of the main path, and courses. `workspace/stage-progress.test.ts` tests the choice of the next stage. */
import { expect, test } from 'vitest';
import { mainPathMilestones, passesMainPath, type StageOutline } from '../main-path.ts';
import { findStage, type Stage, stages } from '../stages.ts';
import { findNextStep } from './next-step.ts';
import { isMainPathComplete, type Standing } from './standing.ts';

/** Returns the standings of a student who has passed the main path of these stages. */
const after = (...numbers: string[]): Standing<Stage>[] =>
  stages.map((stage) => ({
    stage,
    milestones: numbers.includes(stage.number) ? mainPathMilestones(stage).map((id) => ({ id, state: 'passed' })) : [],
  }));

const stage = (number: string): Stage => findStage(number);

/** `recent`: the edited stages, the latest one first. */
const nextAfter = (
  all: readonly Standing<Stage>[],
  recent: readonly Stage[] = [],
  closedEndings: readonly string[] = [],
) =>
  findNextStep(all.map((each) => ({ ...each, closedEndings, editedAt: recent.toReversed().indexOf(each.stage) + 1 })));

const mainPath = ['01', '02', '03', '04', '05'];

test('the main path leads to the next stage before all points are earned', () => {
  expect(nextAfter(after('01'), [stage('01')])).toMatchObject({ kind: 'milestone', stage: stage('02') });
  const forAllPoints = after('01').map((each) => ({ ...each, needsAllPoints: true }));
  expect(nextAfter(forAllPoints, [stage('01')])).toMatchObject({ stage: stage('01'), milestone: 'at-most' });
});

test('the cluster follows stage 05, also for a student who began with stage 03', () => {
  expect(nextAfter(after(...mainPath), [stage('05')]).kind).toBe('cluster');
  expect(nextAfter(after(...mainPath), [stage('02')]).kind).toBe('cluster');
  const onlyRaft = after('03', '04', '05');
  expect(nextAfter(onlyRaft, [stage('05')])).toMatchObject({ kind: 'cluster', further: { stage: stage('09') } });
  expect(nextAfter(onlyRaft, [stage('01')])).toMatchObject({ kind: 'milestone', stage: stage('01') });
});

test('a failing stage comes before the cluster', () => {
  const failed = [{ id: 'newer-term', state: 'failed' as const }];
  const all = after('04', '05').map((each) => (each.stage.number === '03' ? { ...each, milestones: failed } : each));
  expect(nextAfter(all, [stage('05'), stage('03')])).toMatchObject({ kind: 'milestone', stage: stage('03') });
});

test.for([
  ['05', 'indexes', false, { kind: 'milestone', stage: stage('05'), milestone: 'indexes' }],
  ['03', 'pre-vote', false, { kind: 'milestone', stage: stage('03') }],
  ['03', 'pre-vote', true, { kind: 'cluster' }],
  ['01', 'at-most', false, { kind: 'cluster' }],
] as const)(
  'a loop in %s %s (skipped: %s) delays the cluster only if a node runs the file',
  ([number, id, caughtUp, next]) => {
    const stopped = { id, state: 'failed', keptState: 'not-graded' } as const;
    const all = after(...mainPath).map((each) =>
      each.stage.number === number ? { ...each, caughtUp, milestones: [...each.milestones, stopped] } : each,
    );
    expect(nextAfter(all, [stage('05')])).toMatchObject(next);
  },
);

test.for([
  ['03', true],
  ['01', false],
] as const)('an untested main path of %s keeps the next step. The cluster is not ready: %s', ([number, isNotReady]) => {
  const milestones = mainPathMilestones(stage(number)).map(
    (id) => ({ id, state: 'failed', keptState: 'passed' }) as const,
  );
  const all = after(...mainPath).map((each) => (each.stage.number === number ? { ...each, milestones } : each));
  const next = nextAfter(all, [stage('05')]);
  expect([next.kind, 'isNotReady' in next, next.failing?.stage === stage(number)]).toEqual([
    'cluster',
    isNotReady,
    isNotReady,
  ]);
});

test('the cluster is no longer the next step when the student has begun a later stage', () => {
  expect(nextAfter(after(...mainPath), [stage('07')])).toMatchObject({ kind: 'milestone', stage: stage('07') });
});

test('a course without stage 05 does not end with the cluster', () => {
  const all = after('03').map((each) => ({ ...each, isLeftOut: each.stage.number !== '03' }));
  expect(nextAfter(all, [stage('03')])).toEqual({ kind: 'done' });
});

test('the first weekend is complete when the main path of each stage has passed or is skipped', () => {
  const unfinished = after('01', '02', '03', '04');
  const skipped = unfinished.map((each) => ({ ...each, caughtUp: each.stage.number === '05' }));
  expect([unfinished, skipped, after(...mainPath)].map((all) => isMainPathComplete(all))).toEqual([false, true, true]);
});

test.for([
  [['09'], '11'],
  [['09', '11'], '07'],
  [['09', '11', '07'], '08'],
  [['08'], '09'],
  [['09', '07', '08'], '11'],
] as const)('after %j, the ending of the last stage leads to stage %s', ([done, next]) => {
  for (const earlier of [[], mainPath]) {
    const recent = [...earlier, ...done].toReversed().map(stage);
    const further = { stage: stage(next) };
    const expected = { kind: 'ending', stage: recent[0], leadsToVault: false, further };
    expect(nextAfter(after(...earlier, ...done), recent)).toMatchObject(expected);
  }
});

const story = ['09', '11', '07', '08'];

test.for(story)('Vault follows the story, also if stage %s was the last one', (last) => {
  expect(nextAfter(after(...story), [stage(last)])).toMatchObject({ stage: stage(last), leadsToVault: true });
});

test.for([[mainPath], [['05']]])(
  'after %j and the story, Vault leads through two more steps of stage 05',
  ([earlier]) => {
    function next(passed: readonly string[], opened?: string, closedEndings = story) {
      const more = passed.map((id) => ({ id, state: 'passed' as const }));
      const all = after(...(earlier ?? []), ...story).map((each) =>
        each.stage === stage('05')
          ? { ...each, editedAt: 1, milestones: [...each.milestones, ...more] }
          : { ...each, closedEndings },
      );
      return findNextStep(all, opened);
    }
    const goal = (milestone: string) => ({ stage: stage('05'), milestone });
    expect(next([])).toMatchObject({ kind: 'vault', store: goal('indexes') });
    expect(next([], '05')).toEqual({ kind: 'milestone', ...goal('indexes') });
    expect(next(['indexes'], '05')).toEqual({ kind: 'milestone', ...goal('lists-and-deletes') });
    expect(next(['indexes', 'lists-and-deletes'], '05').kind).toBe('vault');
    expect(next(['indexes', 'lists-and-deletes'])).not.toHaveProperty('store');
    expect(next([], '05', [...story, 'vault'])).not.toMatchObject({ stage: stage('05') });
  },
);

test('Vault needs no steps of a store that the student has skipped', () => {
  const all = after(...story).map((each) => ({ ...each, caughtUp: mainPath.includes(each.stage.number) }));
  expect(nextAfter(all, [stage('08')], story)).not.toHaveProperty('store');
});

test('Vault is the next step when all stages are done', () => {
  const all = stages.map((each) => ({
    stage: each,
    milestones: each.milestones.map(({ id }) => ({ id, state: 'passed' as const })),
  }));
  for (const recent of [[], [stage('03')], [stage('12')]]) {
    expect(nextAfter(all, recent, ['12']).kind).toBe('vault');
    expect(nextAfter(all, recent, ['12', 'vault'])).toEqual({ kind: 'done' });
  }
});

test('a finished ending is not offered again, but one that the student has only left is', () => {
  const [all, recent] = [after('09', '11'), [stage('11'), stage('09')]];
  expect(nextAfter(all, recent, ['11'])).toMatchObject({ kind: 'ending', stage: stage('09') });
  expect(nextAfter(all, recent, ['09', '11'])).toMatchObject({ kind: 'milestone', stage: stage('07') });
  expect(nextAfter(after(...story), [stage('08')], story).kind).toBe('vault');
  expect(nextAfter(after(...story), [stage('08')], [...story, 'vault'])).toMatchObject({ stage: stage('06') });
});

test('an ending says whether another open ending follows it', () => {
  const [all, recent] = [after('09', '11'), [stage('11'), stage('09')]];
  expect(nextAfter(all, recent)).toHaveProperty('leadsToEnding');
  expect(nextAfter(all, recent, ['09'])).not.toHaveProperty('leadsToEnding');
});

test.for([
  [1, 'done'],
  [2, 'milestone'],
] as const)('with %i of two stages to choose, the first leads to: %s', ([choiceCount, kind]) => {
  const choices = after('03').filter(({ stage }) => ['03', '10'].includes(stage.number));
  expect(
    nextAfter(
      choices.map((each) => ({ ...each, isChoice: true, choiceCount })),
      [stage('03')],
    ).kind,
  ).toBe(kind);
});

test('a failure in the next stage does not hide an ending', () => {
  const failed = [{ id: stage('11').milestones[0]?.id ?? '', state: 'failed' as const }];
  const all = after('09').map((each) => (each.stage.number === '11' ? { ...each, milestones: failed } : each));
  expect(nextAfter(all, [stage('09'), stage('11')])).toMatchObject({ kind: 'ending', stage: stage('09') });
});

test('a side trip leads back to the story', () => {
  expect(nextAfter(after('09', '10'), [stage('10'), stage('09')], ['09', '10'])).toMatchObject({
    stage: stage('11'),
  });
  expect(nextAfter(after(...story, '10'), [stage('10')], ['10', 'vault'])).toMatchObject({ stage: stage('12') });
});

test('a student who has skipped the first weekend begins with the story', () => {
  const all = after().map((each) => ({ ...each, caughtUp: mainPath.includes(each.stage.number) }));
  expect(nextAfter(all)).toMatchObject({ kind: 'milestone', stage: stage('09') });
});

test('the closed ending of the first weekend leads to the second weekend', () => {
  expect(nextAfter(after(...mainPath), [stage('05')], ['05'])).toMatchObject({ kind: 'milestone', stage: stage('09') });
});

test.for([
  [['01'], 'at-most', { kind: 'milestone', stage: stage('02') }],
  [mainPath, 'indexes', { kind: 'cluster' }],
] as const)('after %j, the failing optional milestone %s does not replace the next step', ([done, id, expected]) => {
  const last = stage(done.at(-1) ?? '');
  const all = after(...done).map((each) =>
    each.stage === last ? { ...each, milestones: [...each.milestones, { id, state: 'failed' as const }] } : each,
  );
  expect(nextAfter(all, [last])).toMatchObject({ ...expected, failing: { stage: last, milestone: id } });
});

test('a stage without a row and without `mainPath` is done with its points, and has no ending', () => {
  const added = { number: '98', milestones: [{ id: 'only', points: 100 }] };
  const nextWith = (state: 'passed' | 'failed') =>
    findNextStep<StageOutline>([...after(), { stage: added, editedAt: 1, milestones: [{ id: 'only', state }] }]);
  expect(nextWith('failed')).toMatchObject({ kind: 'milestone', stage: added });
  expect(nextWith('passed')).toMatchObject({ kind: 'milestone', stage: stage('01') });
  expect(passesMainPath(added, [{ id: 'only', passed: true }])).toBe(true);
  expect(passesMainPath(added, [{ id: 'only', passed: false }])).toBe(false);
});

test('a skipped stage of a choice does not count as finished', () => {
  const choices = after().filter(({ stage }) => ['03', '10'].includes(stage.number));
  const all = choices.map((each) => ({
    ...each,
    isChoice: true,
    choiceCount: 1,
    caughtUp: each.stage === stage('03'),
  }));
  expect(nextAfter(all)).toMatchObject({ kind: 'milestone', stage: stage('10') });
});

test('a course offers Vault as an extra, after its required stages', () => {
  const inCourse = (...passed: string[]): Standing<Stage>[] =>
    after(...passed).map((each) => ({ ...each, section: 'A', isLeftOut: !['09', '12'].includes(each.stage.number) }));
  expect(nextAfter(inCourse('09'), [stage('09')])).toMatchObject({ kind: 'ending', leadsToVault: false });
  expect(nextAfter(inCourse('09'), [stage('09')], ['09'])).toMatchObject({ kind: 'milestone', stage: stage('12') });
  expect(nextAfter(inCourse('09', '12'), [stage('12')], ['12'])).toMatchObject({ kind: 'vault', isVaultExtra: true });
  expect(nextAfter(after(...story), [stage('08')], story)).not.toHaveProperty('isVaultExtra');
});

/** Changes the standings of the stages with these numbers. */
const change = (all: readonly Standing<Stage>[], numbers: readonly string[], fields: Partial<Standing<Stage>>) =>
  all.map((each) => (numbers.includes(each.stage.number) ? { ...each, ...fields } : each));

test('the ending of a later stage does not interrupt the first weekend', () => {
  const next = nextAfter(after('09', '03'), [stage('03'), stage('09')]);
  expect(next).toMatchObject({ kind: 'milestone', stage: stage('04') });
});

test('a mistake that costs points comes before the ending, but an unwritten step does not', () => {
  const all = change(after('11'), ['11'], { needsAllPoints: true });
  const failed = { id: 'prime-field', state: 'failed' } as const;
  const failing = all.map((each) => ({ ...each, milestones: [...each.milestones, failed] }));
  expect(nextAfter(all, [stage('11')]).kind).toBe('ending');
  expect(nextAfter(failing, [stage('11')])).toMatchObject({ kind: 'milestone', milestone: 'prime-field' });
});

test('a required stage comes before a choice, unless the student works in the choice', () => {
  const all = change(after(), ['01', '02'], { isChoice: true, choiceCount: 1 });
  expect(nextAfter(all)).toMatchObject({ stage: stage('03') });
  expect(nextAfter(all, [stage('02')])).toMatchObject({ stage: stage('02') });
});

test.for([
  [['03', '04'], '05'],
  [['03', '04', '05'], '01'],
] as const)('a student who has only skipped %j begins with stage %s', ([skipped, first]) => {
  expect(nextAfter(change(after(), skipped, { caughtUp: true }))).toMatchObject({ stage: stage(first) });
});

test.for([
  { done: ['02', '05'], skipped: [], recent: ['05', '02'], next: '03' },
  { done: ['03', '05'], skipped: [], recent: ['05', '03'], next: '04' },
  { done: ['03', '04', '05'], skipped: [], recent: ['05', '04', '03'], next: '09' },
  { done: ['05'], skipped: ['03', '04'], recent: ['05'], next: '09' },
  { done: ['05'], skipped: [], recent: ['05', '09'], next: '09' },
])('after the cluster, with $done done, $skipped skipped and $recent edited, $next follows', (student) => {
  const all = change(after(...student.done), student.skipped, { caughtUp: true });
  expect(nextAfter(all, student.recent.map(stage), ['05'])).toMatchObject({ stage: stage(student.next) });
});

test('stage 99 is the next step only if the student has started or opened it, or the course lists it', () => {
  const others = stages.map(({ number }) => number).filter((number) => number !== '99');
  const finished = after(...others).map((each) => ({
    ...each,
    milestones:
      each.stage.number === '99' ? [] : each.stage.milestones.map(({ id }) => ({ id, state: 'passed' }) as const),
    closedEndings: [...others, 'vault'],
    editedAt: each.stage.number === '12' ? 2 : undefined,
  }));
  const with99 = (facts: object) => finished.map((each) => (each.stage.number === '99' ? { ...each, ...facts } : each));
  const offer = { kind: 'milestone', stage: stage('99') };
  expect(findNextStep(finished)).toEqual({ kind: 'done' });
  expect(findNextStep(finished, '99')).toMatchObject(offer);
  expect(findNextStep(with99({ editedAt: 1 }))).toMatchObject(offer);
  expect(findNextStep(with99({ section: 'Required' }))).toMatchObject(offer);
});

test('a finished stage 99 leads only to a stage that the student has started, or that the course lists', () => {
  const own = { editedAt: 2, closedEndings: ['99'] };
  const finished = change(after('99'), ['99'], own);
  expect(findNextStep(finished)).toEqual({ kind: 'done', ownRaft: stage('99') });
  expect(findNextStep(change(finished, ['03'], { editedAt: 1 }))).toMatchObject({ stage: stage('03') });
  expect(findNextStep(change(finished, ['04', '99'], { section: 'Required' }))).toMatchObject({ stage: stage('04') });
  // A student who gives up on it has the whole course before them.
  expect(findNextStep(change(after(), ['99'], { ...own, caughtUp: true }))).toMatchObject({ stage: stage('01') });
});
