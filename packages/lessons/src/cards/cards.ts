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
import { applyChange, type Change, functionAround, limitLoops, listChanges } from './changes.ts';
import { findDecidingMove } from './deciding-move.ts';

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
  /** The lines of the function around the changed line. Of a long function, only its first line and the nearest ones. */
  context: { line: number; text: string }[];
  run: Run;
  /** The kinds of harm that the run shows. Only `--json` prints them. */
  harms: HarmKind[];
  /** The index of the move in which the changed line matters. */
  decidingMove: number;
}

/** The limits of the search. If it reaches them, `quiz` asks fewer questions than requested. */
const maxChanges = 250;
const callsPerChange = 8_000;
const maxMoves = 16;
const linesAround = 7;

/** Returns at most `count` cards, each with another line and another run. The same file and seed give the same cards. */
export async function makeCards(request: CardsRequest): Promise<Card[]> {
  const { stage, source, javaScript, load, references, seed, count } = request;
  const original = withHandlers(references, stage, await load(javaScript));
  const cards: Card[] = [];
  // At most half of the cards have the same answer, as long as there are others.
  const spare: Card[] = [];
  const toldRuns = new Set<string>();
  for (const change of shuffle(listChanges(javaScript), new Random(seed, 'cards')).slice(0, maxChanges)) {
    if (cards.length >= count || spare.length >= 2 * count) break;
    const line = lineAt(source, change.start);
    const isNew = [...cards, ...spare].every((card) => card.line !== line);
    const result = isNew && (await runOfChange(request, change, original));
    if (!result || toldRuns.has(listMoves(result.run))) continue;
    toldRuns.add(listMoves(result.run));
    const lineOf = (text: string): string => text.split('\n')[line - 1]?.trim() ?? '';
    const [before, after] = [lineOf(source), lineOf(applyChange(source, change))];
    const isCommon = cards.filter((card) => card.run.harm.kind === result.run.harm.kind).length >= count / 2;
    (isCommon ? spare : cards).push({ line, before, after, context: contextOf(request, change), ...result });
  }
  return [...cards, ...spare].slice(0, count);
}

const listMoves = (run: Run): string => JSON.stringify(tellStory(run, 'en').map(({ text }) => text));

const lineAt = (text: string, position: number): number => text.slice(0, position).split('\n').length;

function contextOf({ source, javaScript }: CardsRequest, change: Change): Card['context'] {
  const { start, end } = functionAround(javaScript, change.start) ?? change;
  const [first, changed, last] = [lineAt(source, start), lineAt(source, change.start), lineAt(source, end)];
  return source
    .split('\n')
    .map((text, i) => ({ line: i + 1, text: text.trimEnd() }))
    .filter(({ line }) => line === first || (line > first && line <= last && Math.abs(line - changed) <= linesAround));
}

/** Returns a short run that only the changed file fails. A crash or a stopped cluster would be too easy to predict. */
async function runOfChange(
  { stage, javaScript, load, references }: CardsRequest,
  change: Change,
  original: Stages,
): Promise<Pick<Card, 'run' | 'harms' | 'decidingMove'> | undefined> {
  let stages: Stages;
  try {
    stages = withHandlers(references, stage, await load(limitLoops(applyChange(javaScript, change))));
  } catch {
    // The changed file does not load.
    return undefined;
  }
  const { found } = findHarm(stages, { stage, calls: callsPerChange, avoidsCalm: true, ignoresCrashes: true });
  if (!found || found.moves.length > maxMoves || replay(original, found.setup, found.moves).isOver) return undefined;
  // Students learn about reads in stage 05.
  if (stage !== 'kv-store' && found.moves.some((move) => move.do === 'get' || move.do === 'list')) return undefined;
  const run = recordRun(stages, found);
  if (!run || !breaksSafety(run.harm)) return undefined;
  // The judge reports only the first harm, so the run is played again for each kind.
  const shows = (kind: HarmKind): boolean =>
    kind === run.harm.kind ||
    (kind === 'wrong-answer' && wrongRead.test(run.harm.text)) ||
    replay(stages, { ...found.setup, goal: [kind] }, found.moves).harm?.kind === kind;
  return { run, harms: options.filter(shows), decidingMove: findDecidingMove(stage, stages, original, found) };
}

/** Matches the harms that the client sees as a wrong result of a read. */
const wrongRead = /^(outdated-read|repeated-write)/;

export interface CardText {
  question: string;
  /** All kinds of harm. Only `--json` prints them. */
  options: { kind: HarmKind; title: string }[];
  /** The title of the harm in the run, the conditions of the run, its moves, and its end. */
  answer: string;
  setup: string;
  story: StoryLine[];
  harm: string;
}

const options = ['two-leaders', 'lost-write', 'different-data', 'stale-read', 'applied-twice', 'wrong-answer'] as const;

export const tellCard = ({ line, after, run, decidingMove }: Card, language: Language): CardText => ({
  question: translate(language, (texts) => texts.cards[after === '' ? 'removed' : 'changed'], { line }),
  options: options.map((kind) => ({ kind, title: harmTitle(kind, language) })),
  answer: harmTitle(run.harm.kind, language),
  setup: describeSetup(run, language),
  story: tellStory(run, language).map((move, i) => ({ ...move, isDecision: i === decidingMove })),
  harm: describeHarm(run.harm, language),
});
