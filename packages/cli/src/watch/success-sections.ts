/** Formats the screens between the student's work: an introduction, a passed step, a finished stage, and an ending. */
import { stageTitle } from '@weekend/messages/stage-title';
import { t } from '@weekend/messages/t';
import type { NextStep } from '@weekend/workshop/next-step';
import { type Stage, storyStages } from '@weekend/workshop/stages';
import { taskFile } from '@weekend/workshop/task';
import { colorize, wrapText } from '@weekend/workshop/terminal/text';
import { sceneSections } from '../grade/scene-sections.ts';
import type { Section } from '../grade/sections.ts';
import { describeNext } from '../status/next-report.ts';
import {
  afterLines,
  electionEndingLines,
  greenLines,
  quizLines,
  tableLines,
  vaultLines,
} from '../status/offer-lines.ts';
import { introductionLines, markdownLines } from '../status/step-lines.ts';
import { findPassedStep } from './phases.ts';
import { type Round, stepOfRound } from './round.ts';
import { lockedCompareOffer } from './round-offer.ts';

export function introductionSections(round: Round): Section[] {
  const step = stepOfRound(round)?.step;
  return step ? [textSection(introductionLines(round.stage, step).slice(0, -1))] : [];
}

export function stepPassedSections(round: Round): Section[] {
  const step = stepOfRound(round)?.step;
  const passed = findPassedStep(round);
  return passed ? successSections(round, t('question-step-passed', { number: passed.number }), step?.title) : [];
}

export function stageDoneSections(round: Round): Section[] {
  const { stage, next, course, grade } = round;
  const hasOpenPoints = course?.needsAllPoints && !grade?.passed;
  const sentence = hasOpenPoints ? t('stage-done') : t('watch-stage-done', { number: stage.number });
  const success = successSections(round, sentence, next && titleOf(next));
  if (!next) return success;
  const commands = [...electionEndingLines(stage, next), ...quizLines(stage), ...lockedCompareOffer(round)];
  return [
    ...success,
    textSection(commands.length > 0 ? [colorize('dim', t('watch-second-terminal')), ...commands] : []),
  ];
}

export function endingSections({ next }: Round): Section[] {
  const step = next && describeNext(next)?.step;
  if (next?.kind === 'vault') return [textSection(vaultLines(t('story-complete')))];
  if (!next || !step) return [];
  const story = t('story-alone', { task: taskFile(storyStages[0] as Stage) });
  return [
    textSection([colorize('bold', step.heading), '', ...markdownLines(step.markdown)]),
    textSection(next.kind === 'ending' ? afterLines(next) : tableLines(next)),
    { ...textSection(next.kind === 'cluster' ? wrapText(story) : []), isOptional: true },
  ];
}

const successSections = (round: Round, success: string, nextTitle: string | undefined): Section[] => [
  textSection(greenLines(`✔ ${success}`)),
  ...sceneSections(round.stage, round.grade, stepOfRound(round), { areShownTogether: false }).passed,
  textSection(nextTitle ? [colorize('bold', `${t('next')} ${nextTitle}`)] : []),
];

function titleOf(next: NextStep<Stage>): string | undefined {
  if (next.kind === 'milestone') return `${next.stage.number} · ${stageTitle(next.stage)}`;
  return next.kind === 'vault' ? 'Vault' : describeNext(next)?.step?.title;
}

const textSection = (lines: readonly string[]): Section => ({ kind: 'summary', lines });
