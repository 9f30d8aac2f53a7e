/** Turns a trace into a film. */
import type { Address, Shape, Trace, TraceEvent } from '@weekend/protocol';
import { type BeatDraft, captionOf } from './captions.ts';
import { findFates, type ShownMessage } from './fates.ts';
import type { Film, FilmNode, Frame, Link } from './film.ts';
import { toCrashedNode, toFilmNode } from './film-node.ts';

export interface FilmOptions {
  /** The index in the trace at which each beat begins. The events before the first one prepare the cluster. */
  starts: readonly number[];
  /** The index of an event of the deciding beat. Default: the last event. */
  deciding?: number | undefined;
  /** The index of the last event of a question's set-up. */
  situation?: number | undefined;
  focus?: Address | undefined;
  /** The facts that each node shows beside its log. */
  facts: readonly string[];
  /** For the fact `timer`: the election timers after each event. */
  timers?: readonly ElectionTimers[];
}

/** By node, in milliseconds. A node whose timer does not run is missing. */
export type ElectionTimers = Readonly<Record<Address, { left: number; total: number }>>;

/** A wrong file can send messages without end. After this many frames, a beat shows only how the nodes change. */
const maxFrames = 12;

/** Leaves out the beats in which nothing is visible. Throws an error if a state or a message is malformed. */
export function makeFilm(trace: Trace<Shape>, options: FilmOptions): Film {
  const { starts, deciding = trace.length, situation, focus, facts } = options;
  const beatOf = (index: number): number => starts.findLastIndex((start) => start <= index) + 1;
  const messages = findFates(trace, beatOf, facts);
  const recorder = new Recorder(facts);
  const drafts = [0, ...starts].map((): BeatDraft => ({ frames: [] }));
  for (const [index, event] of trace.entries()) {
    const beat = beatOf(index);
    recorder.apply(event);
    if (options.timers) recorder.setTimers(options.timers[index] ?? {});
    if (beat > 0) recorder.record(drafts[beat] as BeatDraft, event, index, messages.get(index));
    else if (index === (starts[0] ?? trace.length) - 1) drafts[0] = { frames: [recorder.still()] };
  }
  const isVisible = ({ frames }: BeatDraft): boolean => frames.length > 0;
  const beats = drafts.filter(isVisible).map((draft, i, all) => ({
    frames: draft.frames,
    caption: captionOf(draft, all[i - 1]?.frames.at(-1)),
  }));
  const visibleBeatOf = (index: number): number => drafts.slice(0, beatOf(index) + 1).filter(isVisible).length - 1;
  const film = { beats, focus, deciding: visibleBeatOf(deciding) };
  return situation === undefined ? film : { ...film, situation: visibleBeatOf(situation) };
}

/** Follows the nodes and links through a trace, and adds frames to the beats. */
class Recorder {
  readonly #facts: readonly string[];
  readonly #nodes = new Map<Address, FilmNode>();
  #cut: Link[] = [];
  /** The nodes and links of the last frame, as JSON. */
  #shown = '';
  /** The index of the event with which the last frame began. */
  #frameStart = 0;
  /** A timer that changes nothing is shown only if its beat has nothing else. */
  #idleFrame: Frame | undefined;

  constructor(facts: readonly string[]) {
    this.#facts = facts;
  }

  apply(event: TraceEvent<Shape>): void {
    if ('state' in event && event.state) {
      const name = event.kind === 'deliver' ? event.to : event.node;
      const hasRestarted = this.#nodes.get(name)?.role === 'down';
      this.#nodes.set(name, { ...toFilmNode(name, event.state, this.#facts), ...(hasRestarted && { hasRestarted }) });
    }
    if (event.kind === 'crash') this.#nodes.set(event.node, toCrashedNode(this.#nodes.get(event.node) as FilmNode));
    if (event.kind === 'pause' || event.kind === 'resume')
      this.#change(event.node, { isPaused: event.kind === 'pause' });
    if (event.kind === 'cut') this.#cut = [...this.#cut, { from: event.from, to: event.to }];
    if (event.kind === 'join') this.#cut = this.#cut.filter(({ from, to }) => from !== event.from || to !== event.to);
    if (event.kind === 'partition') this.#cut = linksBetween(event.groups);
    if (event.kind === 'heal') this.#cut = [];
  }

  setTimers(timers: ElectionTimers): void {
    for (const [name, { facts }] of this.#nodes) {
      const timer = timers[name];
      const text = timer ? `${Math.round(timer.left)} ms` : '';
      this.#change(name, { timerShare: timer && timer.left / timer.total, facts: { ...facts, timer: text } });
    }
  }

  /** Returns the cluster as it is now. */
  still(): Frame {
    const frame = { messages: [], nodes: [...this.#nodes.values()], cut: this.#cut };
    this.#shown = JSON.stringify(frame);
    return frame;
  }

  record(draft: BeatDraft, event: TraceEvent<Shape>, index: number, shown: ShownMessage | undefined): void {
    const { frames } = draft;
    const [before, still, last] = [this.#shown, this.still(), frames.at(-1)];
    noteDetails(draft, event);
    if (last && frames.length >= maxFrames) Object.assign(last, { nodes: still.nodes, cut: still.cut });
    else if (shown && last && this.#travelsWith(shown, last))
      Object.assign(last, still, { messages: [...last.messages, shown.message] });
    else if (shown || before !== this.#shown) {
      this.#frameStart = index;
      if (shown) still.messages.push(shown.message);
      if (last === this.#idleFrame) frames.pop();
      frames.push(event.kind === 'timer' ? { ...still, timer: event.node } : still);
    } else if (event.kind === 'timer' && !last) {
      this.#idleFrame = { ...still, timer: event.node };
      frames.push(this.#idleFrame);
    }
  }

  /** Messages on different links travel together if none of them causes another one. */
  #travelsWith({ message: { from, to }, sentAt }: ShownMessage, { messages }: Frame): boolean {
    const isLinkFree = messages.every((other) => other.from !== from || other.to !== to);
    return messages.length > 0 && isLinkFree && sentAt < this.#frameStart;
  }

  #change(name: Address, change: Partial<FilmNode>): void {
    this.#nodes.set(name, { ...(this.#nodes.get(name) as FilmNode), ...change });
  }
}

function noteDetails(draft: BeatDraft, event: TraceEvent<Shape>): void {
  if (event.kind === 'timer') draft.timer = event.timer;
  if (event.kind === 'deliver') draft.hasReplied ??= false;
  if (event.kind === 'send' && draft.hasReplied === false) draft.hasReplied = true;
}

const linksBetween = (groups: readonly (readonly Address[])[]): Link[] =>
  groups.flatMap((group) => {
    const others = groups.filter((other) => other !== group).flat();
    return group.flatMap((from) => others.map((to) => ({ from, to })));
  });
