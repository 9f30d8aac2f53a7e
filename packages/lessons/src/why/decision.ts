/** Finds the handler call that caused the harm of a run, by letting a correct solution take over. */

import { type CodeLine, excerptOf } from '@weekend/grading/code-lines';
import { recordCalls } from '@weekend/protocol/execution';
import type { Stages, State } from '@weekend/raft';
import { type Game, replay } from '../game/game.ts';
import type { HarmKind } from '../game/harm.ts';
import { boundHandlers, type Handlers, type SearchedStage } from '../game/stages.ts';
import { observed } from '../game/stand-in.ts';
import { findHarm, playCalmly } from '../search/search.ts';
import type { Found } from '../search/shorten.ts';

export interface Decision {
  /** The index of the event in the trace. Missing if no single call can be named, as in a run without progress. */
  event?: number;
  handler: string;
  /** A correct version of the handler prevents the harm. */
  isCause: true;
  /** The lines of the student's files that ran in this call, or in all calls of the handler. */
  lines: CodeLine[];
}

/** A copy of the student's file that records its lines, and the text of each recorded file. */
export interface Instrumented {
  handlers: object;
  sources: Readonly<Record<string, readonly string[]>>;
}

/** A `calm` move can call a handler thousands of times. Then no single call is named. */
const maxCalls = 40;
const callsPerSuspect = 30_000;

/** The student's handlers in a run of the search. */
interface Subject {
  stage: SearchedStage;
  handlers: object;
  /** Returns the stages in which these handlers play the student's stage. */
  stagesOf(handlers: object): Stages;
  control: Stages | undefined;
}

/** Returns the call that caused the harm, if a correct function prevents the harm in its place. */
export function findDecision(subject: Subject, solutions: readonly object[], found: Found): Decision | undefined {
  for (const correct of [ignoringOldReplies(subject.handlers), ...solutions]) {
    const decision = compareWith(subject, correct, found);
    if (decision) return decision;
  }
  return undefined;
}

/** Returns the file's handlers of replies with the check of the term. Unlike a solution's handlers, they fit every design. */
function ignoringOldReplies(handlers: object): object {
  const checked = Object.entries(boundHandlers(handlers))
    .filter(([name]) => name.endsWith('Reply'))
    .map(([name, run]) => [
      name,
      (state: State, from: unknown, reply: { term: number }, world: unknown): unknown =>
        reply.term < state.currentTerm ? undefined : run(state, from, reply, world),
    ]);
  return Object.fromEntries(checked);
}

function compareWith(subject: Subject, correct: object, found: Found): Decision | undefined {
  const { stage, stagesOf, control } = subject;
  const [handlers, reference] = [boundHandlers(subject.handlers), boundHandlers(correct)];
  /** Returns the stages in which the correct handler takes over from call number `from` on. */
  const healed = (name: string, from = 0): Stages => {
    let count = 0;
    const handler = (...args: unknown[]): unknown => (count++ < from ? handlers : reference)[name]?.(...args);
    return stagesOf({ ...handlers, [name]: handler });
  };
  const play = (stages: Stages): Game => replay(stages, found.setup, found.moves, true);
  const calls = listCalls(handlers, stagesOf, found);
  const isSingleEvent = found.harm.kind !== 'no-progress';

  function examine(handler: string): Suspect {
    const events = calls.filter((call) => call.handler === handler).map(({ event }) => event);
    const preventing = (isSingleEvent && events.length <= maxCalls ? events : [])
      .map((event, call) => ({ event, game: play(healed(handler, call)) }))
      .filter(({ game }) => !game.isOver);
    const original = play(healed(handler, events.length));
    const visible = preventing.find(({ event, game }) => visibleState(game, event) !== visibleState(original, event));
    const otherHarm = findHarm(healed(handler), { stage, calls: callsPerSuspect, control }).found?.harm.kind;
    return { handler, event: (visible ?? preventing.at(-1))?.event, isVisible: visible !== undefined, otherHarm };
  }

  // Replacing a correct handler can prevent the harm too: it can lead the run elsewhere, or stop the cluster because it does not
  // fit the other handlers. So a suspect needs more evidence.
  const suspects = Object.keys(reference)
    .filter((name) => !play(healed(name)).isOver && !playCalmly(healed(name)).harm)
    .map(examine);
  const cause =
    suspects.find(({ otherHarm }) => otherHarm === undefined) ??
    suspects.find(({ isVisible }) => isVisible) ??
    suspects.find(({ otherHarm }) => otherHarm !== found.harm.kind);
  if (!cause) return undefined;
  const { handler, event } = cause;
  return { handler, ...(event !== undefined && { event }), isCause: true, lines: [] };
}

/** A handler whose replacement prevents the harm. */
interface Suspect {
  handler: string;
  /** Its first call with a visibly wrong result. Without one, the last call at which the reference could still help. */
  event: number | undefined;
  isVisible: boolean;
  /** The harm that a short search still finds without this handler. */
  otherHarm: HarmKind | undefined;
}

/** Returns the fields of Figure 2 that correct solutions agree on, after an event. */
function visibleState({ trace }: Game, index: number): string {
  const event = trace[index];
  const state = event && 'state' in event ? event.state : undefined;
  return JSON.stringify([state?.role.kind, state?.currentTerm, state?.votedFor, state?.log, state?.commitIndex]);
}

/** Returns each call of a handler in the run, with the index of its event in the trace. */
function listCalls(
  handlers: Handlers,
  stagesOf: (handlers: object) => Stages,
  found: Found,
): { handler: string; event: number }[] {
  const calls: { handler: string; event: number }[] = [];
  const watched = observed(handlers, (handler) => calls.push({ handler, event: game.trace.length - 1 }));
  const game: Game = replay(stagesOf(watched), found.setup, [], true);
  for (const move of found.moves) game.play(move);
  return calls;
}

/** Repeats the run with the instrumented file, and returns the lines that ran in the deciding call. */
export function linesOf(
  { event, handler }: Decision,
  stagesOf: (handlers: object) => Stages,
  { handlers, sources }: Instrumented,
  found: Found,
): Decision['lines'] {
  const { trace } = replay(stagesOf(recordCalls(boundHandlers(handlers))), found.setup, found.moves, true);
  const calls = trace
    .flatMap((each, i) => (i === (event ?? i) && 'calls' in each ? (each.calls ?? []) : []))
    .filter(({ name }) => name === handler);
  return excerptOf(calls, sources);
}
