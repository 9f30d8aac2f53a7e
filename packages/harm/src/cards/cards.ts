/** Quiz cards from a student's passing file: one line is changed, the student predicts the harm, and a run shows it. */
import type { Language } from '@weekend/grading/texts';
import type { Stages } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import { replay } from '../game/game.ts';
import { breaksSafety, describeHarm, type HarmKind, harmTitle } from '../game/harm.ts';
import { type RaftStage, withHandlers } from '../game/stages.ts';
import { shuffle } from '../search/random-player.ts';
import { findHarm } from '../search/search.ts';
import { translate } from '../texts/translate.ts';
import { type Run, recordRun } from '../why/run.ts';
import { type StoryLine, tellStory } from '../why/story.ts';
import { describeSetup } from '../why/why.ts';
import { applyChange, type Change, limitLoops, listChanges } from './changes.ts';

export interface CardsRequest {
  stage: RaftStage;
  /** The text of the student's file, and the same text with white space in place of its types. */
  source: string;
  javaScript: string;
  /** Loads a text in place of the file, and returns the export of the stage. This runs the student's code. */
  load(javaScript: string): Promise<object>;
  references: Stages;
  seed: number;
  count: number;
}

/** Plain data. */
export interface Card {
  line: number;
  before: string;
  /** Empty if the line is removed. */
  after: string;
  run: Run;
}

const maxChanges = 250;
const callsPerChange = 8_000;
const maxMoves = 16;

/** Returns at most `count` cards, each for another line. The same file and seed give the same cards. */
export async function makeCards(request: CardsRequest): Promise<Card[]> {
  const { stage, source, javaScript, load, references, seed, count } = request;
  const original = withHandlers(references, stage, await load(javaScript));
  const cards: Card[] = [];
  // At most half of the cards have the same answer, as long as there are others.
  const spare: Card[] = [];
  for (const change of shuffle(listChanges(javaScript), new Random(seed, 'cards')).slice(0, maxChanges)) {
    if (cards.length >= count || spare.length >= 2 * count) break;
    const line = source.slice(0, change.start).split('\n').length;
    const isNew = [...cards, ...spare].every((card) => card.line !== line);
    const run = isNew && (await runOfChange(request, change, original));
    if (!run) continue;
    const lineOf = (text: string): string => text.split('\n')[line - 1]?.trim() ?? '';
    const isCommon = cards.filter((card) => card.run.harm.kind === run.harm.kind).length >= count / 2;
    (isCommon ? spare : cards).push({ line, before: lineOf(source), after: lineOf(applyChange(source, change)), run });
  }
  return [...cards, ...spare].slice(0, count);
}

/** Returns a short run that only the changed file fails. A crash or a stopped cluster would be too easy to predict. */
async function runOfChange(
  { stage, javaScript, load, references }: CardsRequest,
  change: Change,
  original: Stages,
): Promise<Run | undefined> {
  let stages: Stages;
  try {
    stages = withHandlers(references, stage, await load(limitLoops(applyChange(javaScript, change))));
  } catch {
    // The changed file does not load.
    return undefined;
  }
  const { found } = findHarm(stages, { stage, calls: callsPerChange, avoidsCalm: true, ignoresCrashes: true });
  if (!found || found.moves.length > maxMoves || replay(original, found.setup, found.moves).isOver) return undefined;
  const run = recordRun(stages, found);
  return run && breaksSafety(run.harm) ? run : undefined;
}

export interface CardText {
  question: string;
  options: { kind: HarmKind; title: string }[];
  /** The title of the harm in the run, the conditions of the run, its moves, and its end. */
  answer: string;
  setup: string;
  story: StoryLine[];
  harm: string;
}

const options = ['two-leaders', 'lost-write', 'different-data', 'stale-read', 'applied-twice', 'wrong-answer'] as const;

export const tellCard = ({ line, after, run }: Card, language: Language): CardText => ({
  question: translate(language, (texts) => texts.cards[after === '' ? 'removed' : 'changed'], { line }),
  options: options.map((kind) => ({ kind, title: harmTitle(kind, language) })),
  answer: harmTitle(run.harm.kind, language),
  setup: describeSetup(run, language),
  story: tellStory(run, language),
  harm: describeHarm(run.harm, language),
});
