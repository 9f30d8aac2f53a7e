/** The bars of the mentor's chart. Each student is counted in exactly one of them. */
import { type Curriculum, endingKinds, type Report } from './report.ts';

type Stage = Curriculum[number];

/** The steps that go further share one bar. A milestone has its own bar if the task has no step for it. */
export type Bar = { id: string } & (
  | { kind: 'step'; number: number; title: string }
  | { kind: 'milestone'; title: string }
  | { kind: 'further' }
);

/** Returns the bars of a stage, in the order in which a student reaches them. */
export function listBars(stage: Stage): Bar[] {
  const bars = [...stage.milestones.map(({ id }) => id), 'ending'].flatMap((id) => findBar(stage, id) ?? []);
  const unique = [...new Map(bars.map((bar) => [bar.id, bar])).values()];
  const steps = unique.filter((bar) => bar.kind === 'step').sort((a, b) => a.number - b.number);
  const { milestone = [], further = [] } = Object.groupBy(unique, ({ kind }) => kind);
  return [...steps, ...milestone, ...further];
}

/** Returns the id of a student's bar. `other` is for a saved report whose milestone the course no longer has. */
export function chooseBar(report: Report | undefined, curriculum: Curriculum): string {
  if (!report) return 'not-started';
  const { on, passed, skipped = [], isOnBreak } = report;
  if (!on) return [...Object.values(passed).flat(), ...skipped].length > 0 ? 'finished' : 'not-started';
  if (isOnBreak) return 'on-break';
  if (on.milestone === 'vault') return 'vault';
  const stage = curriculum.find((each) => each.stage === on.stage);
  return (stage && findBar(stage, on.milestone)?.id) ?? 'other';
}

/** Returns the step of a milestone. An ending is the first step without milestones. */
export function findStep(
  { milestones, steps }: Stage,
  milestone: string,
): NonNullable<Stage['steps']>[number] | undefined {
  const isEnding =
    endingKinds.includes(milestone) && milestone !== 'vault' && !milestones.some(({ id }) => id === milestone);
  return steps?.find((each) => (isEnding ? each.milestones.length === 0 : each.milestones.includes(milestone)));
}

function findBar(stage: Stage, milestone: string): Bar | undefined {
  const known = stage.milestones.find(({ id }) => id === milestone);
  if (known?.goingFurther) return { id: `${stage.stage}/further`, kind: 'further' };
  const step = findStep(stage, milestone);
  if (step) return { id: `${stage.stage}/${step.number}`, kind: 'step', number: step.number, title: step.title };
  return known && { id: `${stage.stage}/milestone/${milestone}`, kind: 'milestone', title: known.title };
}
