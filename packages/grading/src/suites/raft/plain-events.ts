/** Chooses the events that the report of a Raft failure shows in plain words. Leaves out what the failure does not need. */
import type { Trace, TraceEvent } from '@weekend/protocol';
import { formatRaft, type Raft, type Role, type State } from '@weekend/raft';
import { findRepeatedRounds, formatTranscript, type Line } from '@weekend/trace-view/text';
import { handlingNode, narrate } from '@weekend/trace-view/words';
import type { Sentence } from '../../suite.ts';
import { createEvent } from '../../texts/events.ts';
import { memberChangeValue } from './messages.ts';
import { raftEvents } from './texts/en.ts';

export const raftEvent = createEvent(raftEvents);

/** What the student writes: the election, or the parts of Raft that run after an election. */
export type Topic = 'election' | 'log';

/** `before`: the state of the handling node before the event. `sentence` replaces the event's own sentence. */
type Shown = Line & { source: TraceEvent<Raft>; before: State | undefined; sentence?: string };

/** An event and the messages that its handler sent. */
type Step = [Shown, ...Shown[]];

/** A step, or a gap that stands for steps that are left out. */
type Part = Step | 'quiet-events' | 'repeated-events' | 'other-events';

/** A report with more steps than this takes too long to read. */
const maxSteps = 7;

/** The choice compares each step with all others, and a storm of messages has tens of thousands. This many remain at each end. */
const stepsPerEnd = 1_500;

const withoutMiddle = (steps: readonly Step[]): Step[] =>
  steps.filter((_, i) => i < stepsPerEnd || i >= steps.length - stepsPerEnd);

/** `shown`: the events of `trace` to choose from. `deciding`: the index of the event that broke the rule. */
export function plainEvents(trace: Trace<Raft>, shown: Trace<Raft>, topic: Topic, deciding: number): Sentence[] {
  const all = withoutMiddle(stepsOf(shown));
  const later = new Set(trace.slice(deciding + 1));
  const decidingLine = all.findLast(([{ source }]) => !later.has(source))?.[0];
  const isDeciding = ([line]: Step) => line === decidingLine;
  // A test delivers messages with the id 0 by hand.
  const isScenario = trace.every((event) => event.kind !== 'deliver' || event.id === 0);
  // The votes show the mistake if the last election went wrong, or if several nodes run the student's election.
  const wins = all.filter((step) => isWin(step) && (topic === 'log' || (isScenario && !isDeciding(step))));
  const lastSleep = all.findLast(([line]) => kindOf(line) === 'skew');
  const related = all.flatMap((step): Step[] => {
    const [line, ...sent] = step;
    const isAfterMistake =
      topic === 'log' && later.has(line.source) && /^(heartbeat|AppendEntriesReply)$/.test(kindOf(line));
    const isVote = !isDeciding(step) && wins.some((win) => leadsTo(step, win));
    if (isAfterMistake || isVote || (kindOf(line) === 'skew' && step !== lastSleep)) return [];
    const sentence = wins.includes(step)
      ? electionWon(step)
      : (describeMemberChange(line) ?? announcedTerm(line, topic));
    if (sentence) line.sentence = sentence;
    return [[line, ...sent.filter((each) => isWorthShowing(each, step, topic, isDeciding(step)))]];
  });
  const isOldAck = (step: Step): boolean =>
    !isDeciding(step) && step.length === 1 && all.some(([next]) => replaces(next, step[0]) && !later.has(next.source));
  // An old reply can be the cause, so a short story keeps it.
  const needed =
    countSteps(withoutQuietSteps(related, isDeciding)) <= maxSteps
      ? related
      : related.filter((step) => !isOldAck(step));
  const isKey = ([line]: Step) =>
    [decidingLine, wins.at(-1)?.[0], lastSleep?.[0]].includes(line) || describeMemberChange(line) !== undefined;
  const parts = shortened(withoutQuietSteps(needed, isDeciding), isKey);
  return (trace.some(({ isInGap }) => isInGap) ? afterGap(parts) : parts).flatMap((step): Sentence[] => {
    if (typeof step === 'string') return [{ text: raftEvent(step) }];
    // A message of the leader already shows that its heartbeat timer fired.
    const lines = step.length > 1 && kindOf(step[0]) === 'heartbeat' && !isDeciding(step) ? step.slice(1) : step;
    return lines.flatMap(({ source, message, sentence }) => {
      // A student's code can send to `undefined`.
      const receivers = message && String(message.to).replaceAll(' ', ', ');
      const words = narrate(trace, trace.indexOf(source), { receivers, sentence, isAboutLog: topic === 'log' });
      return words.map((text, i) => (i === words.length - 1 ? { text, source } : { text }));
    });
  });
}

/** Marks the gap of a shortened trace, which comes before all steps. It replaces a gap that would follow directly. */
const afterGap = (parts: readonly Part[]): Part[] => [
  'other-events',
  ...parts.slice(typeof parts[0] === 'string' ? 1 : 0),
];

function stepsOf(shown: Trace<Raft>): Step[] {
  const steps: Step[] = [];
  const before = statesBefore(shown);
  const formatLine = (line: Line): string => {
    const each = { ...line, source: shown[line.event] as TraceEvent<Raft>, before: before[line.event] };
    if (each.source.kind === 'send' && steps.length > 0) steps.at(-1)?.push(each);
    else if (!line.isSetUp && !each.source.isInGap) steps.push([each]);
    return '';
  };
  const dependsOn = ['votedFor', 'role', 'log', 'commitIndex', 'snapshot.lastIndex'];
  formatTranscript(shown, formatRaft, { routine: true, dependsOn, formatLine });
  return steps;
}

/** Returns for each event the state of the handling node before it. */
function statesBefore(trace: Trace<Raft>): (State | undefined)[] {
  const states = new Map<string | undefined, State>();
  return trace.map((event) => {
    const node = handlingNode(event);
    const before = ('setUp' in event && event.setUp) || states.get(node);
    const after = stateAfter(event) ?? before;
    if (after) states.set(node, after);
    return before;
  });
}

const stateAfter = (event: TraceEvent<Raft>): State | undefined => ('state' in event ? event.state : undefined);

/** Returns whether the event gives the node this role, or a new term in this role. */
function becomes({ source, before }: Shown, role: Role['kind']): boolean {
  const after = stateAfter(source);
  return after?.role?.kind === role && (before?.role?.kind !== role || before.currentTerm !== after.currentTerm);
}

const kindOf = ({ source }: Shown): string =>
  'message' in source ? source.message.kind : source.kind === 'timer' ? source.timer : source.kind;

const termOf = ([{ source }]: Step): unknown =>
  'message' in source ? Reflect.get(source.message, 'term') : 'state' in source && source.state?.currentTerm;

const isElection = ([line]: Step): boolean => /^(election|RequestVote|PreVote)/.test(kindOf(line));

const isWin = (step: Step): boolean => isElection(step) && becomes(step[0], 'leader');

const leadsTo = (step: Step, win: Step): boolean =>
  step[0].event < win[0].event && isElection(step) && termOf(step) === termOf(win);

const electionWon = ([{ source }]: Step): string => raftEvent('wins-election', { node: handlingNode(source) ?? '' });

function describeMemberChange(line: Shown): string | undefined {
  const [message, state] = [messageOf(line), line.before];
  const isChange =
    message?.kind === 'Request' && message.ask?.kind === 'put' && message.ask.value === memberChangeValue;
  return isChange && state ? raftEvent('members-change', { node: state.me, peers: state.peers.join(', ') }) : undefined;
}

/** Tests use a refused AppendEntries to show a newer term to a node. Only the term of this message matters. */
function announcedTerm(line: Shown, topic: Topic): string | undefined {
  const { source } = line;
  if (source.kind !== 'deliver' || source.message.kind !== 'AppendEntriesReply') return undefined;
  if (topic === 'log' && !becomes(line, 'follower')) return undefined;
  return raftEvent('reply-in-term', { from: source.from, to: source.to, term: source.message.term });
}

/** Returns whether `next` acknowledges more entries than `line`, a reply of the same follower that committed nothing. */
function replaces({ source: next }: Shown, { source, before }: Shown): boolean {
  if (source.kind !== 'deliver' || next.kind !== 'deliver' || next.from !== source.from) return false;
  const [old, newer] = [source.message, next.message];
  if (old.kind !== 'AppendEntriesReply' || newer.kind !== 'AppendEntriesReply') return false;
  if (source.state && source.state.commitIndex !== before?.commitIndex) return false;
  return (
    next.at > source.at && old.success && newer.success && old.term === newer.term && old.matchIndex < newer.matchIndex
  );
}

const messageOf = (line: Shown | undefined): Raft['Message'] | undefined =>
  line && 'message' in line.source ? line.source.message : undefined;

function isHeartbeat(line: Shown): boolean {
  const message = messageOf(line);
  return kindOf(line) === 'heartbeat' || (message?.kind === 'AppendEntries' && message.entries?.length === 0);
}

function isRefusal(line: Shown | undefined): boolean {
  const message = messageOf(line);
  return message?.kind === 'AppendEntriesReply' && !message.success;
}

function isWorthShowing(sent: Shown, step: Step, topic: Topic, isDeciding: boolean): boolean {
  // In stage 03, the framework sends the heartbeats and replies to them.
  if (kindOf(sent) === 'AppendEntriesReply') return topic === 'log' && (isDeciding || isRefusal(sent));
  if (topic === 'election' && isHeartbeat(sent))
    return isDeciding && kindOf(step[0]) === 'RequestVoteReply' && !isWin(step);
  return isDeciding || (kindOf(sent) !== 'RequestVote' && !(isWin(step) && isHeartbeat(sent)));
}

/** Replaces the steps that change nothing and only repeat earlier messages or heartbeats. A few heartbeats need no gap. */
function withoutQuietSteps(steps: readonly Step[], isDeciding: (step: Step) => boolean): Part[] {
  const seen = new Set<string>();
  const parts: Part[] = [];
  let quiet: Step[] = [];
  for (const [i, step] of steps.entries()) {
    const isSent = ({ source }: Shown) => source.kind === 'send';
    const keys = step.map((line) => (isSent(line) ? `${line.message?.tail}` : (line.action ?? line.text)));
    const isUsual = step.every(
      (line, k) => seen.has(`${keys[k]}`) || (isHeartbeat(line) && !isRefusal(steps[i + 1]?.[0])),
    );
    for (const key of keys) seen.add(key);
    const isNewRound = kindOf(step[0]) === 'election' && step.length > 1;
    if (isUsual && !isNewRound && step[0].weight !== 'matters' && !isDeciding(step) && i < steps.length - 1)
      quiet.push(step);
    else {
      const others = quiet.filter(([line]) => line.weight !== 'routine');
      parts.push(...(others.length > 1 || quiet.length > 8 ? ['quiet-events' as const] : others), step);
      quiet = [];
    }
  }
  return parts;
}

const countSteps = (parts: readonly Part[]): number => parts.filter((part) => typeof part !== 'string').length;

/** Shortens a long run: first its repeated rounds, and then everything before the last steps, except the key steps. */
function shortened(parts: readonly Part[], isKey: (step: Step) => boolean): readonly Part[] {
  if (countSteps(parts) <= maxSteps - 2) return parts;
  const pattern = (part: Part) =>
    typeof part === 'string' ? part : `${isKey(part)} ${part[0].text.replaceAll(/(?<![a-z])\d+|\[.*\]/g, '')}`;
  const rounds = findRepeatedRounds(parts, pattern).flatMap((each): Part[] =>
    typeof each === 'object' && 'between' in each ? [...each.first, 'repeated-events', ...each.last] : [each],
  );
  const start = rounds.findLastIndex((_, i) => countSteps(rounds.slice(i)) > maxSteps);
  return rounds
    .map((part, i) => (i > start || (typeof part !== 'string' && isKey(part)) ? part : 'other-events'))
    .filter((part, i, all) => typeof part !== 'string' || typeof all[i - 1] !== 'string');
}
