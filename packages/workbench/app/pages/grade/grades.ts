/** The state of the grade page, and its connection to the server. */

import { computed, signal } from '@preact/signals';
import { hasFailed, isWritten } from '@weekend/workshop/grade';
import { chooseMilestone } from '@weekend/workshop/main-path';
import type { CodeVersions } from '../../../server/code/code-versions.ts';
import type { GradeEvent, GradeStanding, StageCard, WireGrade, WireResult } from '../../../server/http-types.ts';
import { announce } from '../../announce.tsx';
import { language, words } from '../../messages/words.ts';
import { route } from '../../router.ts';
import { getJson, listen, postCommand } from '../server.ts';

/** A grade that is running or finished. */
export interface Shown {
  run: number;
  running: boolean;
  why: 'asked' | 'saved';
  /** The results by the milestone's id, in the order of arrival. */
  results: Readonly<Record<string, WireResult>>;
  errors: readonly string[];
  grade?: WireGrade;
  /** The reason for a failure that the student's code did not cause. */
  trouble?: string;
}

export const stages = signal<readonly StageCard[]>([]);
export const shown = signal<Readonly<Record<string, Shown>>>({});
export const code = signal<CodeVersions | undefined>(undefined);
export const isThere = signal(true);
export const trouble = signal('');

/** The selected stage: the one in the address, otherwise the first unfinished stage that was started. */
export const chosen = computed<StageCard | undefined>(() => {
  const request = stages.value.find(({ stage }) => stage === route.value.rest[0]);
  const begun = stages.value.find(({ passed, graded, points }) => !passed && graded && points.earned > 0);
  const open = stages.value.find(({ passed, stage }) => !passed && stage === 'election');
  return request ?? begun ?? open ?? stages.value[0];
});

/** Subscribes to results. Returns a function that unsubscribes. */
export function watchGrades(): () => void {
  const deafen = listen<{ grade: GradeEvent; code: CodeVersions }>(
    '/api/events',
    { grade: take, code: (saved) => (code.value = saved) },
    (there) => {
      isThere.value = there;
      if (there) void look();
    },
  );
  // Loads the stages and their grades again in the new language.
  let known = language.peek();
  const stop = language.subscribe((now) => {
    if (now === known) return;
    known = now;
    void look();
  });
  return () => {
    deafen();
    stop();
  };
}

async function look(): Promise<void> {
  try {
    const cards = await getJson<StageCard[]>('/api/stages');
    stages.value = cards;
    await Promise.all(cards.map(catchUp));
    const before = code.value;
    const loaded = await getJson<CodeVersions>('/api/code');
    // If the file was saved during the request, the event has already delivered newer code.
    if (code.value === before) code.value = loaded;
  } catch (error) {
    trouble.value = String(error);
  }
}

export async function gradeNow(stage: string): Promise<void> {
  const answer = await postCommand(`/api/grade/${stage}`);
  trouble.value = answer.ok ? '' : answer.message;
}

const lastEvents = new Map<string, GradeEvent>();

/** Loads what happened while the page was not connected. */
async function catchUp({ stage }: StageCard): Promise<void> {
  const lastEvent = lastEvents.get(stage);
  const standing = await getJson<GradeStanding>(`/api/grade/${stage}`).catch(() => undefined);
  // An event that arrived during the request can be newer than the response.
  if (lastEvents.get(stage) !== lastEvent) return;
  const now = shown.value[stage];
  if (!standing || (now?.run === standing.run && standing.running)) return;
  const { run, running, grade } = standing;
  if (grade && !running) put(stage, { run, running, why: 'saved', results: byId(grade), errors: [], grade });
  else if (running) put(stage, startedGrade(run));
  else if (now) put(stage, { ...now, run, running });
}

const startedGrade = (run: number): Shown => ({ run, running: true, why: 'saved', results: {}, errors: [] });

function take(event: GradeEvent): undefined {
  const { stage, run } = event;
  const known = shown.value[stage];
  // Ignores results of older code.
  if (event.kind !== 'began' && known && run < known.run) return;
  lastEvents.set(stage, event);
  // The grade may have begun before the page connected.
  const now = known?.run === run ? known : startedGrade(run);
  switch (event.kind) {
    case 'began':
      put(stage, { ...startedGrade(run), why: event.why });
      return;
    case 'result':
      put(stage, { ...now, results: { ...now.results, [event.result.id]: event.result } });
      return;
    case 'errors':
      put(stage, { ...now, errors: event.errors });
      return;
    case 'graded':
      put(stage, { ...now, running: false, grade: event.grade, results: byId(event.grade) });
      remark(event.grade);
      return;
    case 'called-off':
      put(stage, { ...now, running: false });
      return;
    case 'could-not':
      put(stage, { ...now, running: false, trouble: event.message });
      announce(event.message);
      return;
    default:
      event satisfies never;
  }
}

const put = (stage: string, next: Shown): void => {
  shown.value = { ...shown.value, [stage]: next };
};

/** Updates the list of stages and announces the result. */
function remark(grade: WireGrade): void {
  stages.value = stages.value.map((card) =>
    card.stage === grade.stage ? { ...card, passed: grade.passed, graded: true, points: grade.points } : card,
  );
  const holds = grade.milestones.filter(({ passed }) => passed).length;
  const graded = stages.value.find(({ stage }) => stage === grade.stage);
  const first = graded && chooseMilestone(graded, grade.milestones.filter(hasFailed), isWritten);
  const w = words.peek().grade;
  const next = first?.failure ? w.toldFirst(first.title, first.failure.message) : w.allHolds;
  announce(w.told(holds, grade.milestones.length, next));
}

const byId = ({ milestones }: WireGrade): Record<string, WireResult> =>
  Object.fromEntries(milestones.map((result) => [result.id, result]));
