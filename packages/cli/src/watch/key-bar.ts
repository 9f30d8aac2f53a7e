/** Decides what Enter does, and formats the last line of `watch`: the keys that do something now. */
import { t } from '@weekend/messages/t';
import { isGoingFurther } from '@weekend/workshop/main-path';
import { readTask } from '@weekend/workshop/task';
import { colorize, displayWidth } from '@weekend/workshop/terminal/text';
import type { Paging } from './fit-window.ts';
import { isFinishing, isStageDone, type Phase } from './phases.ts';
import type { AskedQuestion } from './questions.ts';
import { hasRun, type Round, stepOfRound } from './round.ts';
import { canCompare } from './round-offer.ts';

export interface KeyState {
  round: Round;
  phase: Phase | 'report';
  question: AskedQuestion | undefined;
  /** Whether the text of the step is shown instead of its result. */
  showsStep: boolean;
}

export type EnterAction = 'page' | 'skip' | 'continue' | 'next-step' | 'next-stage' | 'close' | 'again' | 'quit';

/** Returns undefined if Enter would only restart the running grade. */
export function chooseEnterAction(
  { round, phase, question }: KeyState,
  { page, pageCount }: Paging,
): EnterAction | undefined {
  if (page + 1 < pageCount) return 'page';
  switch (phase) {
    case 'report':
      return 'close';
    case 'question':
      return question?.choice ? 'continue' : 'skip';
    case 'introduction':
      return 'continue';
    case 'step-passed':
      return 'next-step';
    case 'work':
      return round.grade || round.graderProblem ? 'again' : undefined;
    case 'stage-done':
      if (!round.next || round.next.kind === 'done') return 'again';
      return round.next.kind === 'milestone' ? 'next-stage' : 'next-step';
    case 'ending':
      return 'quit';
    default:
      return phase satisfies never;
  }
}

/** In a narrow window, leaves out the last keys before q. */
export function formatKeyBar(state: KeyState, paging: Paging, columns: number): string {
  const action = chooseEnterAction(state, paging);
  const isAsking = state.phase === 'question' && !state.question?.choice;
  const dim = (text: string): string => colorize('dim', text);
  const enter = action && t(`key-enter-${action}`, { number: paging.page + 2, all: paging.pageCount });
  const keys = [
    ...(isAsking ? [colorize('yellow', t('key-predict'))] : []),
    ...(enter ? [isAsking || action === 'again' ? dim(enter) : colorize('yellow', enter)] : []),
    ...(paging.page > 0 && state.phase !== 'stage-done' ? [dim(t('key-up'))] : []),
    ...letterKeys(state).map(dim),
  ];
  const format = (): string => [...keys, dim(t('key-quit'))].join(dim(' · '));
  while (keys.length > 1 && displayWidth(format()) > columns) keys.pop();
  return format();
}

function letterKeys({ round, phase, showsStep }: KeyState): string[] {
  const compare = canCompare(round) ? [t('key-compare')] : [];
  if (phase === 'stage-done') return [...compare, ...optionalStepsKey(round), t('key-all')];
  if (phase !== 'work' || round.graderProblem) return [];
  const position = isFinishing(round) ? undefined : stepOfRound(round);
  const toResult = isStageDone(round) ? 'key-back' : 'key-result';
  return [
    ...(position ? [t(showsStep ? toResult : 'key-step'), t('key-hint')] : []),
    ...(position?.isBegun && hasRun(round) ? [t('key-why')] : []),
    t('key-all'),
    ...compare,
  ];
}

function optionalStepsKey(round: Round): string[] {
  if (!stepOfRound(round)) return [];
  if (round.course?.needsAllPoints) return [t('key-step')];
  const isOpen = (id: string): boolean => isGoingFurther(round.stage, id) && !round.results.get(id)?.passed;
  const count = readTask(round.stage).steps.filter(({ milestones }) => milestones.some(isOpen)).length;
  return [count === 1 ? t('key-optional-step') : t('key-optional-steps', { count })];
}
