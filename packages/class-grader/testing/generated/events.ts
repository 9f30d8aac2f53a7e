/** Plays what happens after the first grading. An event that does not fit the class does nothing. */
import assert from 'node:assert/strict';
import type { MarkingOptions } from '../../src/marking/plan.ts';
import { expectGrades, expectRefusal } from './expectations.ts';
import { type Class, type Event, type Student, studentsOf } from './model.ts';
import type { Teacher } from './teacher.ts';

interface Progress {
  teacher: Teacher;
  stages: readonly string[];
  /** The students whose override is outdated. */
  unclear: Set<number>;
}

interface Scene extends Progress, Event {
  /** The class before the event, and the student that it is about. */
  before: Class;
  student: Student;
}

export async function play(event: Event, progress: Progress): Promise<void> {
  const before = progress.teacher.given;
  const student = studentsOf(before)[event.who % before.students.length] as Student;
  await events[event.kind]({ ...progress, ...event, before, student });
}

const events: Record<Event['kind'], (scene: Scene) => Promise<void>> = {
  'second-download': submitAgain,

  async 'late-report'(scene) {
    if (scene.before.system !== 'blackboard' || !hasOneHandIn(scene.student)) return;
    change(scene, { hasLateReport: true });
    scene.teacher.download();
    await check(scene);
  },

  async 'mailed-correction'(scene) {
    const { teacher, student } = scene;
    if (!hasOneHandIn(student) || student.hasAppeal) return;
    change(scene, { hasMailedCorrection: true });
    // The override was given for files that no longer belong to the student alone.
    if (scene.before.hasRules && student.override) scene.unclear.add(student.id);
    teacher.write({ [`class/${student.name} (correction)/election.ts`]: 'export const election = { passes: 6 };' });
    await check(scene);
  },

  async appeal(scene) {
    if (hasOneHandIn(scene.student)) change(scene, { hasAppeal: true });
    await check(scene);
  },

  async look(scene) {
    const { teacher } = scene;
    await assert.rejects(teacher.grade({ ...teacher.options(), stage: ['gossip'] }), /contains marks.*--out/);
    await check(scene);
  },

  async 'other-rules'(scene) {
    const { teacher, before } = scene;
    if (!before.hasRules || before.system !== 'blackboard') return;
    teacher.given = { ...before, percentPerDay: before.percentPerDay + 1 };
    await assert.rejects(teacher.grade(teacher.options()), /--new-calculation/);
    await check(scene, { ...teacher.options(), newCalculation: true });
  },

  async 'second-assignment'(scene) {
    const { teacher, before } = scene;
    // Moodle has a worksheet for each assignment.
    if (isMoodle(before) || !before.hasRules) return;
    const title = 'Raft Weekend 2';
    teacher.given = { ...before, hasSecondAssignment: true };
    const { column: _, ...first } = teacher.options();
    const course = teacher.write({ 'second.yaml': 'stages: [election, gossip]\nscale: 200' });
    const options = { ...first, course, newCalculation: true };
    expectRefusal(await teacher.grade(options), /--column/);
    const outcome = await teacher.grade({ ...options, column: title });
    expectGrades({ ...teacher.given, hasRules: false }, outcome, { stages: ['election', 'gossip'], title });
    // The last gradebook has the rules of the second assignment.
    await assert.rejects(teacher.grade(teacher.options()), /second.yaml.*--new-calculation/);
    await check(scene, { ...teacher.options(), newCalculation: true });
  },

  /** Earlier releases wrote no settings. */
  async upgrade(scene) {
    const { teacher, student } = scene;
    teacher.remove('class-graded/settings.json');
    if (hasOneHandIn(student)) change(scene, { hasAppeal: true });
    await check(scene);
  },
};

/** The student hands in other work one day later. */
async function submitAgain(scene: Scene): Promise<void> {
  const { teacher, before, student, form, unclear } = scene;
  // In these folders, the new files would overwrite the old ones.
  if (before.system === 'list' || (isMoodle(before) && before.layout === 'flat') || !hasOneHandIn(student)) return;
  const team = studentsOf(before).filter(
    (each) => each.id === student.id || (before.system === 'moodle-teams' && each.team === student.team),
  );
  const { passes, daysLate, version = 0 } = student;
  change(scene, { passes: (passes % 5) + 1, daysLate: daysLate + 1, version: version + 1, form }, team);
  // An override does not outlast the files that it was given for.
  for (const { id } of team.filter((each) => before.hasRules && (each.override || each.hasAppeal))) unclear.add(id);
  teacher.download();
  await check(scene);
}

async function check(scene: Scene, options: MarkingOptions = scene.teacher.options()): Promise<void> {
  const outcome = await scene.teacher.grade(options);
  expectGrades(scene.teacher.given, outcome, scene);
  scene.teacher.upload(outcome);
}

function change({ teacher, before, student }: Scene, values: Partial<Student>, changed = [student]): void {
  const students = before.students.map((each, i) =>
    changed.some(({ id }) => id === i + 1) ? { ...each, ...values } : each,
  );
  teacher.given = { ...before, students };
}

const hasOneHandIn = ({ channel, hasTwoSolutions, hasMailedCorrection }: Student): boolean =>
  channel === 'system' && !hasTwoSolutions && !hasMailedCorrection;

const isMoodle = ({ system }: Class): boolean => system.startsWith('moodle');
