/** Runs `weekend quiz`: one line of the student's passing file is changed in memory, and the student predicts the harm. */
import { readFileSync } from 'node:fs';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { type Card, tellCard } from '@weekend/lessons/cards';
import { t } from '@weekend/messages/t';
import { searchSubmission } from '@weekend/runner/lessons/search-submission';
import { isSealed } from '@weekend/sealed/file';
import { UserError } from '@weekend/system/errors';
import { type ExitCode, exitCodes } from '@weekend/system/exit-codes';
import { print, printJson } from '@weekend/system/terminal/output';
import { readModules } from '@weekend/workshop/files/solution';
import { isWritten } from '@weekend/workshop/grade';
import { isGoingFurther } from '@weekend/workshop/main-path';
import { commandFor } from '../why/offer.ts';
import { gradeRaftFile, type RaftFileOptions } from '../why/raft-file.ts';
import { paragraph } from '../why/story-lines.ts';
import { answerLines, questionLines } from './card-lines.ts';

export interface QuizOptions extends RaftFileOptions {
  seed: number;
  cards: number;
  /** Prints each run without asking. */
  answers?: boolean;
}

export async function quiz(word: string, options: QuizOptions): Promise<ExitCode> {
  const { stage, file, grade } = await gradeRaftFile('quiz', word, options);
  const { seed } = options;
  const isOpen = grade.milestones.some(
    (result) => result.points > 0 && !result.passed && (isWritten(result) || !isGoingFurther(stage, result.id)),
  );
  if (isOpen) throw new UserError(t('quiz-not-passed', { command: commandFor('grade', stage, file) }));
  if (isSealed(readFileSync(file, 'utf8'))) throw new UserError(t('quiz-sealed'));
  const leftOut = Object.keys(readModules(file));
  if (!options.json) printStart(grade.submission, leftOut);
  const cards = await searchSubmission(stage, file, { kind: 'cards', seed, count: options.cards });
  if (options.json) {
    const withTexts = cards.map((card) => ({ ...card, text: tellCard(card, 'en') }));
    printJson({ stage: stage.name, submission: grade.submission, seed, cards: withTexts, leftOut });
    return exitCodes.passed;
  }
  const asks = !options.answers && process.stdin.isTTY && process.stdout.isTTY;
  if (asks) await askAll(cards);
  else
    for (const card of cards)
      print([...questionLines(card, cards), ...(options.answers ? answerLines(card) : [])].join('\n'));
  const command = `${commandFor('quiz', stage, file)} --seed`;
  const last =
    asks || options.answers
      ? t('quiz-more', { command: `${command} ${seed + 1}` })
      : t('quiz-answers', { command: `${command} ${seed} --cards ${options.cards} --answers` });
  print(`\n${cards.length === 0 ? explainNoCards(leftOut) : last}`);
  return exitCodes.passed;
}

function printStart(file: string, leftOut: readonly string[]): void {
  print(paragraph(t('quiz-start', { file }), '').join('\n'));
  if (leftOut.length > 0) print(paragraph(t('quiz-modules', { files: leftOut.join(', ') }), '').join('\n'));
}

const explainNoCards = (leftOut: readonly string[]): string =>
  t(leftOut.length > 0 ? 'quiz-no-cards-in-main' : 'quiz-no-cards');

/** Any line of input continues. Ctrl-C and Ctrl-D end the quiz. */
async function askAll(cards: readonly Card[]): Promise<void> {
  const terminal = createInterface({ input: process.stdin, output: process.stdout, prompt: '' });
  const replies = terminal[Symbol.asyncIterator]();
  const waitForEnter = async (prompt: string): Promise<boolean> => {
    print(prompt);
    return !(await replies.next()).done;
  };
  for (const card of cards) {
    print(questionLines(card, cards).join('\n'));
    if (!(await waitForEnter(t('quiz-prompt')))) break;
    print(answerLines(card).join('\n'));
    if (card !== cards.at(-1) && !(await waitForEnter(t('quiz-continue')))) break;
  }
  terminal.close();
}
