/** `why`: searches for a run in which a student's file does harm, and puts the result into words. */
import { raftSlots } from '@weekend/grading/raft-slots';
import type { Language, Mistake } from '@weekend/grading/texts';
import type { Stages, State } from '@weekend/raft';
import { type Film, makeFilm } from '@weekend/trace-view/film';
import { replay } from '../game/game.ts';
import { describeHarm, harmTitle } from '../game/harm.ts';
import { type SearchedStage, withHandlers } from '../game/stages.ts';
import { observed, withStandIn } from '../game/stand-in.ts';
import { defaultCalls, findHarm, playCalmly, type SearchOptions } from '../search/search.ts';
import { runsOfMistakes, storedRuns } from '../search/stored-runs.ts';
import type { en } from '../texts/en.ts';
import { translate } from '../texts/translate.ts';
import { findDecision, type Instrumented, linesOf } from './decision.ts';
import { withLaterRule } from './later-rules.ts';
import { describeRule, type Purpose, purposeOf } from './purpose.ts';
import { type Run, recordRun } from './run.ts';
import { type StoryLine, tellStory } from './story.ts';

export { isRaftStage, loadReferences, type RaftStage, raftStages, type SearchedStage } from '../game/stages.ts';
export type { Run, StoryLine };

export interface WhyRequest {
  stage: SearchedStage;
  /** The export of the student's file. */
  handlers: object;
  /** For stage 07, they include its reference. */
  references: Stages;
  /** The failed milestone and its mistake. They choose the purpose and the stored run. */
  milestone?: string | undefined;
  mistake?: Mistake | undefined;
  /**
   * The export of the checkpoint of the student's step. With it, the reference stands in for unwritten functions, and a run
   * counts only if the checkpoint does no harm in it.
   */
  checkpoint?: object | undefined;
  /** The size of the search, in handler calls. The default takes about two seconds. */
  calls?: number;
  /** Starts recording and loads a copy of the file. Without it, the result has no lines. */
  loadInstrumented?: (() => Promise<Instrumented>) | undefined;
}

/** Plain data. */
export interface Why {
  stage: SearchedStage;
  /** `own`: the student's file does the harm in `run`. `none`: the search found no such run. */
  source: 'own' | 'none';
  /** The number of runs that were tried, and of those that ended at a part that is not written yet. */
  runs: number;
  unwrittenRuns: number;
  milestone?: string;
  mistakeId?: string | undefined;
  purpose?: Purpose;
  /** Whether the failed test has a message of a new member. No run of the search has one. */
  isFromNewMember?: boolean;
  run?: Run;
  /** The unwritten functions for which the reference solution ran in `run`. */
  standIns?: string[];
  /** Whether the rule of a later step was added, without which no write succeeds. */
  hasLaterRule?: boolean;
}

export async function why(request: WhyRequest): Promise<Why> {
  const { stage, handlers, references, checkpoint, milestone, mistake, calls = defaultCalls } = request;
  const reference = references[raftSlots[stage]] ?? {};
  const completed = (each: object, other: object = reference): object => (checkpoint ? withStandIn(each, other) : each);
  const plainStages = (each: object): Stages => withHandlers(references, stage, completed(each));
  const hasLaterRule = checkpoint !== undefined && playCalmly(plainStages(checkpoint)).harm?.text === 'no-write';
  const stagesOf = (each: object): Stages =>
    hasLaterRule ? withLaterRule(stage, plainStages(each), references) : plainStages(each);
  const control = checkpoint && stagesOf(checkpoint);

  const preferred = findPreferredRun(request);
  const { found, ...counts } = findHarm(stagesOf(handlers), { stage, calls, preferred, control });
  const purpose = milestone && purposeOf(stage, milestone, mistake);
  // A node that has lost its timer has not ignored the new member.
  const isFromNewMember = mistake && 'isFromNewMember' in mistake.values && mistake.id !== 'no-timer';
  const result = {
    stage,
    ...counts,
    ...(purpose && { milestone, mistakeId: mistake?.id, purpose }),
    ...(isFromNewMember && { isFromNewMember }),
  };
  const standIns = new Set<string>();
  const watched = completed(
    handlers,
    observed(reference, (name) => standIns.add(name)),
  );
  const run = found && recordRun(stagesOf(watched), found);
  if (!found || !run) return { ...result, source: 'none' };

  // The checkpoints have the design of the steps, in which reads go through the log and need no timer.
  const hasOtherDesign = run.trace.some((event) => event.kind === 'timer' && event.timer === 'confirm');
  const solutions = checkpoint && !hasOtherDesign ? [checkpoint, reference] : [reference];
  const decision = findDecision({ stage, handlers, stagesOf, control }, solutions, found);
  if (decision && request.loadInstrumented)
    decision.lines = linesOf(decision, stagesOf, await request.loadInstrumented(), found);
  return {
    ...result,
    source: 'own',
    run: { ...run, ...(decision && { decision }) },
    standIns: [...standIns],
    hasLaterRule,
  };
}

/** Returns the stored run about the failed milestone, with the harm that it does without the milestone's rule. */
function findPreferredRun({ stage, milestone = '', mistake, references }: WhyRequest): SearchOptions['preferred'] {
  const ofMistake = mistake && runsOfMistakes[mistake.id];
  if (ofMistake) return ofMistake;
  const stored = storedRuns.find((each) => each.stage === stage && each.milestones.includes(milestone));
  const harm = stored && replay(stored.removeRule(references), stored.setup, stored.moves).harm;
  return stored && harm && { ...stored, goal: harm.kind };
}

/** The sentences of a result, in the order in which they are shown. */
export interface WhyText {
  heading: string;
  notes: string[];
  story: StoryLine[];
  harm?: string;
  /** Introduces the lines of `run.decision`. */
  decision?: string;
}

export function tellWhy(result: Why, language: Language): WhyText {
  const { stage, run, standIns = [], hasLaterRule } = result;
  const say: Translate = (id, values = {}) => translate(language, (texts) => texts.why[id], values);
  if (!run) return describeWithoutRun(result, language, say);
  const story = tellStory(run, language);
  const move = story.findIndex(({ isDecision }) => isDecision) + 1;
  const handler = run.decision?.handler;
  const list = new Intl.ListFormat(language).format(standIns.map((name) => `\`${name}\``));
  return {
    heading: say('found', { harm: harmTitle(run.harm.kind, language) }),
    notes: [
      describeSetup(run, language),
      ...(list ? [say('stand-in', { list })] : []),
      ...(hasLaterRule ? [say(stage === 'kv-store' ? 'later-reply' : 'later-commit')] : []),
      ...(stage === 'election' && usesLogs(run) ? [say('term-commit')] : []),
      ...(hasNoOp(run) ? [say('term-no-op')] : []),
    ],
    story,
    harm: describeHarm(run.harm, language),
    ...(handler && { decision: say(move > 0 ? 'decision' : 'handler', { handler, move }) }),
  };
}

type Translate = (id: keyof typeof en.why, values?: Record<string, string | number>) => string;

function describeWithoutRun(result: Why, language: Language, say: Translate): WhyText {
  const { runs, unwrittenRuns, purpose, isFromNewMember } = result;
  if (isFromNewMember) return { heading: say('rule'), notes: [say('new-member')], story: [] };
  const limits = say(unwrittenRuns > runs / 2 ? 'unwritten' : 'proves-nothing');
  if (!purpose) return { heading: say('survived', { runs }), notes: [limits], story: [] };
  const notes = [describeRule(result, purpose, language), say('not-shown', { runs }), limits];
  return { heading: say('rule'), notes, story: [] };
}

/** Returns the conditions of a run, as one paragraph. */
export function describeSetup(run: Run, language: Language): string {
  const { setup, harm, moves } = run;
  const isAboutLog = harm.kind === 'lost-write' || harm.kind === 'different-data';
  const ids = [
    setup.size === 1 ? 'one-node' : moves.startsWith('calm') ? 'calm-nodes' : 'nodes',
    ...(isAboutLog && !setup.hasNoOp && !hasNoOp(run) ? (['no-no-op'] as const) : []),
    ...(setup.snapshots ? (['snapshots'] as const) : []),
    ...(setup.hasLargeValues ? (['large-values'] as const) : []),
  ] as const;
  return ids
    .map((id) =>
      translate(language, (texts) => texts.why[id], { size: setup.size, count: setup.snapshots?.compactAfter ?? 0 }),
    )
    .join(language === 'en' ? ' ' : '');
}

const statesOf = ({ trace, states }: Run): State[] => [
  ...states,
  ...trace.flatMap((event) => ('state' in event && event.state) || []),
];

const usesLogs = (run: Run): boolean => run.moves.includes('calm') || statesOf(run).some(({ log }) => log.length > 0);

const hasNoOp = (run: Run): boolean =>
  statesOf(run).some(({ log }) => log.some((entry) => entry?.command?.kind === 'no-op'));

/** Returns a film with one beat per move, in which the harmful move decides. Returns undefined if a state is malformed. */
export function filmOfRun({ trace, starts, deciding, harm }: Run): Film | undefined {
  const event = trace[deciding ?? -1];
  const focus = event && ('node' in event ? event.node : 'to' in event ? event.to : undefined);
  const hasWrites = trace.some((each) => each.kind === 'inject');
  const facts = harm.kind === 'two-leaders' || !hasWrites ? ['votedFor', 'votes'] : ['data'];
  try {
    return makeFilm(trace, { starts, deciding, focus, facts });
  } catch {
    return undefined;
  }
}
