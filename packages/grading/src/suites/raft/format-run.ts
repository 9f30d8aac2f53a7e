/** Formats a run in a few lines with the paper's terms, from the initial state to the failure. */

import type { Trace } from '@weekend/protocol';
import { type Durable, type Entry, formatRaft, type Raft } from '@weekend/raft';
import { formatTranscript, type TranscriptOptions } from '@weekend/trace-view/text';
import { handlingNode, narrate } from '@weekend/trace-view/words';
import { maxEventLines } from '../../failures/shorten-trace.ts';
import { isLongSleep } from '../../long-sleep.ts';
import type { Sentence, Story } from '../../suite.ts';
import { commonEvent } from '../../texts/events.ts';
import { plainEvents, type Topic } from './plain-events.ts';

/** Formats a run of stage 03. `deciding`: the index of the event that broke the rule, by default the last handler call. */
export const formatElectionRun = (trace: Trace<Raft>, deciding?: number): Story => format(trace, 'election', deciding);

/** Formats a run of a later stage. The report shows a finished election as one line. */
export const formatRun = (trace: Trace<Raft>, deciding?: number): Story => format(trace, 'log', deciding);

const shortNotation: TranscriptOptions = {
  // The fields on which the rules depend. An event that changes one of them is never folded.
  dependsOn: ['votedFor', 'role.leader', 'role.matchIndex', 'commitIndex', 'snapshot.lastIndex'],
  formatOmitted: (count, what) => commonEvent(`omitted ${what}`, { count }),
};

function format(trace: Trace<Raft>, topic: Topic, deciding = trace.findLastIndex(handlingNode)): Story {
  const shown = withoutTheUnheard(trace).filter((event) => event.kind !== 'skew' || isLongSleep(event));
  const before = starts(trace);
  const lines = maxEventLines - before.length;
  const story = formatTranscript(shown, formatRaft, { ...shortNotation, lines });
  return {
    story: [...before.flatMap(({ short }) => short || []), ...story],
    sentences: [...before, ...plainEvents(trace, shown, topic, deciding).slice(-lines)],
  };
}

/** Leaves out sent messages that never arrive, except those of the last handler call. */
function withoutTheUnheard(trace: Trace<Raft>): Trace<Raft> {
  const received = new Set(
    trace.flatMap((event) => (event.kind === 'deliver' || event.kind === 'drop' ? [event.id] : [])),
  );
  const nodes = new Set(trace.flatMap((event) => (event.kind === 'boot' ? [event.node] : [])));
  const lastTurn = trace.findLastIndex(({ kind }) => kind === 'deliver' || kind === 'timer' || kind === 'boot');
  return trace.filter(
    (event, i) =>
      event.kind !== 'send' || received.has(event.id) || !nodes.has(event.to) || (i > lastTurn && !isRoutine(event)),
  );
}

const isRoutine = ({ message }: { message: Raft['Message'] }): boolean =>
  formatRaft.isRoutine({ kind: 'message', message });

/** Returns the state with which each node started. Of the nodes without saved data, it names only the first one. */
function starts(trace: Trace<Raft>): (Sentence & { short: string })[] {
  const started = new Set<string>();
  return trace.flatMap((event, i) => {
    if (event.kind !== 'boot' || started.has(event.node)) return [];
    started.add(event.node);
    const short = event.saved.currentTerm ? commonEvent('boots', { node: event.node, saved: disk(event.saved) }) : '';
    return short !== '' || started.size === 1 ? { short, text: narrate(trace, i).join(''), source: event } : [];
  });
}

function disk({ currentTerm, votedFor, log = [], snapshot }: Partial<Durable>): string {
  const compacted = snapshot?.lastIndex ?? 0;
  const changes = log.flatMap(({ command }, i) =>
    command.kind === 'no-op' && command.members
      ? `, ${compacted + i + 1}: voters=[${command.members.voters}] learners=[${command.members.learners}]`
      : [],
  );
  const start = snapshot ? `snapshot ${compacted}@${snapshot.lastTerm}, ` : '';
  return `term ${currentTerm}, vote ${votedFor ?? 'free'}, ${start}log ${formatEntries(log, compacted)}${changes.join('')}`;
}

/** Returns, for example, `[2@1 3@4]`: index 2 of term 1, index 3 of term 4. Shows only the ends of a long log. */
function formatEntries(entries: readonly Entry[], after: number): string {
  const all = entries.map(({ term }, i) => `${after + i + 1}@${term}`);
  return `[${(all.length > 20 ? [...all.slice(0, 4), '…', ...all.slice(-4)] : all).join(' ')}]`;
}
