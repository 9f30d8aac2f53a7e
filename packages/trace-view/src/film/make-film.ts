/** Turns a trace into a film. */
import type { Address, Shape, Trace, TracedMessage } from '@weekend/protocol';
import { isClient } from '../diagram/turns.ts';
import { captionOf } from './captions.ts';
import type { Beat, Film, FilmMessage, FilmNode, Frame } from './film.ts';
import { labelOf, toFilmNode } from './read-states.ts';

export interface Shot {
  /** The index in the trace at which each beat begins. The events before the first one prepare the cluster. */
  starts: readonly number[];
  /** An index in the trace. Its beat is the turn of the film. */
  turn: number;
  focus?: Address | undefined;
  facts: readonly string[];
  /** Whether a message that never arrives counts as lost. */
  isByHand?: boolean;
  shows?(message: TracedMessage<Shape>): boolean;
}

const linkOf = ({ from, to }: { from: Address; to: Address }): string => [from, to].sort().join(' ');

export function makeFilm(
  trace: Trace<Shape>,
  { starts, turn, focus = 'n1', facts, isByHand, shows = () => true }: Shot,
): Film {
  const beatOf = (index: number): number => starts.filter((start) => start <= index).length;
  const originals = new Map<number, number>();
  for (const event of trace) if (event.kind === 'duplicate') originals.set(event.id, event.copyOf);
  const arrivals = trace.flatMap((event, index) =>
    event.kind === 'deliver' ? { ...event, id: originals.get(event.id) ?? event.id, beat: beatOf(index) } : [],
  );
  const [actors, cut, seen] = [new Map<Address, FilmNode>(), new Set<string>(), new Set<string>()];
  const sentIn = new Map<number, number>();
  const beats: Beat[] = [{ caption: [], frames: [] }, ...starts.map(() => ({ caption: [], frames: [] }))];
  const now = (messages: FilmMessage[] = []): Frame => ({
    messages,
    nodes: [...actors.values()],
    cut: [...cut]
      .flatMap((link) => [link.split(' '), link.split(' ').reverse()])
      .map(([from = '', to = '']) => ({ from, to })),
  });

  for (const [index, event] of trace.entries()) {
    const beat = beatOf(index);
    const { frames } = beats[beat] as Beat;
    let fate: FilmMessage['fate'] | undefined;
    if ('state' in event && event.state) {
      const name = event.kind === 'deliver' ? event.to : event.node;
      actors.set(name, toFilmNode(name, event.state, facts));
    }
    if (event.kind === 'crash' || event.kind === 'pause')
      actors.set(event.node, {
        ...(actors.get(event.node) as FilmNode),
        ...(event.kind === 'crash' ? { role: 'down' } : { isPaused: true }),
      });
    if (event.kind === 'send') sentIn.set(event.id, beat);
    if (event.kind === 'cut') cut.add(linkOf(event));
    if (event.kind === 'drop' && !isByHand) fate = 'lost';
    if (event.kind === 'deliver') {
      const identity = isClient(event.from) ? JSON.stringify(event.message) : `${originals.get(event.id) ?? event.id}`;
      fate = seen.has(identity) ? 'again' : (sentIn.get(Number(identity)) ?? beat) < beat - 2 ? 'late' : 'arrives';
      seen.add(identity);
      if (isByHand) cut.delete(linkOf(event));
    }
    if (event.kind === 'send' && isClient(event.to)) fate = 'arrives';
    else if (event.kind === 'send' && isByHand) {
      const own = arrivals.find(({ id }) => id === event.id);
      // A script delivers only the newest message of a link. The older ones are left out, because their loss changes nothing.
      const isOvertaken = arrivals.some(
        (each) => linkOf(each) === linkOf(event) && each.beat >= beat && each.beat <= beat + 2,
      );
      fate = own ? (own.beat > beat ? 'waits' : undefined) : isOvertaken || beat === starts.length ? undefined : 'lost';
      if (fate === 'waits') cut.delete(linkOf(event));
      if (fate === 'lost' && cut.has(linkOf(event))) fate = undefined;
      if (fate === 'lost' && beat > 0) cut.add(linkOf(event));
    }
    if (beat === 0) frames[0] = now();
    else if (event.kind === 'timer' && starts.includes(index) && event.timer !== 'heartbeat')
      frames.push({ ...now(), timer: event.node });
    else if (fate && 'message' in event && shows(event) && !(event.kind === 'deliver' && isClient(event.to))) {
      const { term } = event.message as { term?: number };
      const flight: FilmMessage = {
        from: event.from,
        to: event.to,
        label: labelOf(event.message),
        fate,
        isReply: /Reply$|^ack$/.test(event.message.kind),
        ...(term && { term }),
      };
      // The messages that one node sends at once travel together.
      const last = frames.at(-1);
      const joins =
        last?.messages.length && last.messages.every(({ from, to }) => from === flight.from && to !== flight.to);
      if (last && joins) frames[frames.length - 1] = now([...last.messages, flight]);
      else frames.push(now([flight]));
    } else if (JSON.stringify(now().nodes) !== JSON.stringify(beats.flatMap((each) => each.frames).at(-1)?.nodes))
      frames.push(now());
  }
  const kept = beats.filter(({ frames }) => frames.length > 0);
  for (const [i, beat] of kept.entries()) beat.caption = captionOf(beat.frames, kept[i - 1]?.frames.at(-1));
  return {
    beats: kept,
    focus,
    deciding: beats.slice(0, beatOf(turn) + 1).filter(({ frames }) => frames.length > 0).length - 1,
  };
}
