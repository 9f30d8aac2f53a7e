/** Chooses the events that the report of a Raft failure shows in plain words. Leaves out what the failure does not need. */
import type { Trace, TraceEvent } from '@weekend/protocol';
import { formatRaft, type Raft } from '@weekend/raft';
import { findRepeatedRounds, formatTranscript, type Line } from '@weekend/trace-view/text';
import { narrate } from '@weekend/trace-view/words';
import { createEvent } from '../texts/events.ts';
import { raftEvents } from './texts/en.ts';

const raftEvent = createEvent(raftEvents);

/** What the student writes: the election, or the parts of Raft that run after an election. */
export type Topic = 'election' | 'log';

export interface PlainEvent {
  text: string;
  /** The index in the trace. A gap has none. */
  index?: number;
}

type Shown = Line & { source: TraceEvent<Raft> };

/** An event and the messages that its handler sent. */
type Step = [Shown, ...Shown[]];

/** Stands for steps that are left out. */
type Gap = 'quiet-events' | 'repeated-events' | 'other-events';

/** A report with more steps than this takes too long to read. */
const maxSteps = 7;

/** `shown`: the events of `trace` to choose from. `deciding`: the index of the event that broke the rule. */
export function plainEvents(trace: Trace<Raft>, shown: Trace<Raft>, topic: Topic, deciding: number): PlainEvent[] {
  const all = stepsOf(shown);
  const later = new Set(trace.slice(deciding + 1));
  const decidingLine = all.findLast(([{ source }]) => !later.has(source))?.[0];
  const isDeciding = ([line]: Step) => line === decidingLine;
  const wins = new Set(all.filter(isWin));
  // The votes show the mistake if the last election went wrong, or if several nodes run the student's election.
  const needsVotes = (win: Step) => topic === 'election' && (isDeciding(win) || !isScenario(trace));
  const folded = [...wins].filter((win) => !needsVotes(win));
  const lastSleep = all.findLast(([{ source }]) => source.kind === 'skew');
  const needed = all.flatMap((step): Step[] => {
    const isSleep = step[0].source.kind === 'skew';
    if (isSleep ? step !== lastSleep : !isDeciding(step) && folded.some((win) => leadsTo(step, win))) return [];
    return [[step[0], ...step.slice(1).filter((sent) => isWorthShowing(sent, step, topic, isDeciding(step)))]];
  });
  const isKey = (step: Step) => isDeciding(step) || step[0] === folded.at(-1)?.[0] || step[0] === lastSleep?.[0];
  return shortened(withoutQuietSteps(needed, isDeciding), isKey).flatMap((step): PlainEvent[] => {
    if (typeof step === 'string') return [{ text: raftEvent(step) }];
    const isFolded = folded.some(([win]) => win === step[0]);
    // A message of the leader already shows that its heartbeat timer fired.
    const lines = step.length > 1 && isHeartbeatTimer(step[0]) && !isDeciding(step) ? step.slice(1) : step;
    return lines.flatMap((line) => describe(trace, line, isFolded && line === step[0]));
  });
}

function stepsOf(shown: Trace<Raft>): Step[] {
  const steps: Step[] = [];
  const formatLine = (line: Line): string => {
    const each = { ...line, source: shown[line.event] as TraceEvent<Raft> };
    if (each.source.kind === 'send' && steps.length > 0) steps.at(-1)?.push(each);
    else if (!line.isSetUp) steps.push([each]);
    return '';
  };
  const dependsOn = ['votedFor', 'role', 'log', 'commitIndex', 'snapshot.lastIndex'];
  formatTranscript(shown, formatRaft, { routine: true, dependsOn, formatLine });
  return steps;
}

/** Returns whether a test delivers the messages by hand. Such messages have the id 0. */
const isScenario = (trace: Trace<Raft>): boolean => trace.every((event) => event.kind !== 'deliver' || event.id === 0);

const kindOf = ({ source }: Shown): string =>
  'message' in source ? source.message.kind : source.kind === 'timer' ? source.timer : source.kind;

const stateOf = ([{ source }]: Step) => ('state' in source ? source.state : undefined);

const termOf = (step: Step): number | undefined =>
  'message' in step[0].source ? Reflect.get(step[0].source.message, 'term') : stateOf(step)?.currentTerm;

const isElection = ([line]: Step): boolean => /^(election|RequestVote|PreVote)/.test(kindOf(line));

const isWin = (step: Step): boolean => isElection(step) && step[0].text.includes('=> leader@');

const leadsTo = (step: Step, win: Step): boolean =>
  step[0].event < win[0].event && isElection(step) && termOf(step) === termOf(win);

const isHeartbeatTimer = (line: Shown): boolean => kindOf(line) === 'heartbeat';

const isHeartbeat = (line: Shown): boolean => kindOf(line) === 'AppendEntries' && line.text.includes(' [] ');

function isWorthShowing(sent: Shown, step: Step, topic: Topic, isDeciding: boolean): boolean {
  // In stage 03, the framework sends the heartbeats and replies to them.
  if (topic === 'election' && kindOf(sent) === 'AppendEntriesReply') return false;
  if (topic === 'election' && isHeartbeat(sent))
    return isDeciding && kindOf(step[0]) === 'RequestVoteReply' && !isWin(step);
  return isDeciding || (kindOf(sent) !== 'RequestVote' && !(isWin(step) && isHeartbeat(sent)));
}

/** Replaces the steps that change nothing and that repeat an earlier step or are heartbeats. A few heartbeats need no gap. */
function withoutQuietSteps(steps: readonly Step[], isDeciding: (step: Step) => boolean): (Step | Gap)[] {
  const seen = new Set<string>();
  const parts: (Step | Gap)[] = [];
  let quiet: Step[] = [];
  const endGap = () => {
    const others = quiet.filter((step) => step.some(({ weight }) => weight !== 'routine'));
    parts.push(...(others.length > 1 || quiet.length > 8 ? ['quiet-events' as const] : others));
    quiet = [];
  };
  for (const [i, step] of steps.entries()) {
    const key = step.map(({ text }) => text.split(' => ')[0]).join();
    const isRefused = steps[i + 1]?.[0].text.includes('AppendEntriesReply refused');
    const isUsual = seen.has(key) || (!isRefused && step.every((line) => isHeartbeatTimer(line) || isHeartbeat(line)));
    seen.add(key);
    if (isUsual && step[0].weight !== 'matters' && !isDeciding(step)) quiet.push(step);
    else {
      endGap();
      parts.push(step);
    }
  }
  endGap();
  return parts;
}

/** Shortens a long run: first its repeated rounds, and then everything before the last steps, except the key steps. */
function shortened(parts: readonly (Step | Gap)[], isKey: (step: Step) => boolean): readonly (Step | Gap)[] {
  const countSteps = (some: readonly (Step | Gap)[]) => some.filter((part) => typeof part !== 'string').length;
  if (countSteps(parts) <= maxSteps - 2) return parts;
  const pattern = (part: Step | Gap) =>
    typeof part === 'string' ? part : `${isKey(part)} ${part[0].text.replaceAll(/(?<![a-z])\d+|\[.*\]/g, '')}`;
  const rounds = findRepeatedRounds(parts, pattern).flatMap((each): (Step | Gap)[] =>
    typeof each === 'object' && 'between' in each ? [...each.first, 'repeated-events', ...each.last] : [each],
  );
  const start = rounds.findLastIndex((_, i) => countSteps(rounds.slice(i)) > maxSteps);
  return rounds
    .map((part, i) => (i > start || (typeof part !== 'string' && isKey(part)) ? part : 'other-events'))
    .filter((part, i, all) => typeof part !== 'string' || typeof all[i - 1] !== 'string');
}

function describe(trace: Trace<Raft>, { source, message }: Shown, isWon: boolean): PlainEvent[] {
  const index = trace.indexOf(source);
  const { me: node = '', currentTerm: term = 0 } = ('state' in source && source.state) || {};
  if (isWon) return [{ text: raftEvent('election-won', { node, term }), index }];
  const words = narrate(trace, index, { receivers: message?.to.replaceAll(' ', ', ') });
  return words.map((text, i) => (i === words.length - 1 ? { text, index } : { text }));
}
