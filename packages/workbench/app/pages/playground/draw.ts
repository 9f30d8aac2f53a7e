/** Draws the last events of a run as a space-time diagram. */

import type { Address, Trace, TraceEvent } from '@weekend/protocol';
import { type Raft, raftRenderer, type State } from '@weekend/raft';
import { layout, renderSvg } from '@weekend/trace-view/diagram';

/** The maximum number of events in a diagram. About half of them get a row of their own. */
const most = 130;

interface Drawn {
  readonly trace: Trace<Raft>;
  eventOf(place: number): number;
  /** The step of a failed run that breaks the rule. */
  readonly decidingStep?: number | undefined;
}

/** The width that the texts beside the steps need, including margins. */
const captionsWidth = 700;

/** Returns the diagram, and `events`: the event of each step. Leaves out the texts if there is little room. */
export function draw(
  run: Drawn,
  { width, title }: { width: number; title: string },
  nodes: number,
): { svg: string; events: number[] } {
  const { trace } = run;
  const captions = width > 760;
  const room = width - (captions ? captionsWidth : 130);
  const gap = Math.round(Math.min(230, Math.max(84, room / Math.max(1, nodes - 1))));
  const cut = Math.max(0, trace.length - most);
  const boots = bootsBefore(trace, cut);
  const diagram = layout<Raft>([...boots, ...trace.slice(cut)], raftRenderer, { captions, gap });
  const events = diagram.rows.map(({ event }) => run.eventOf(event - boots.length + cut));
  const broken = diagram.rows[events.indexOf(run.decidingStep ?? -1)]?.step;
  const svg = renderSvg(diagram, { title, ...(broken !== undefined && { broken }) });
  return { svg: withFixedNames(svg, diagram.width), events };
}

/** Draws the names of the nodes once more, in a line that stays at the top while the diagram is scrolled. */
function withFixedNames(svg: string, width: number): string {
  const names = svg.match(/<text class="name".*?<\/text>/g) ?? [];
  const line = `<svg class="run names" viewBox="0 0 ${width} 40" width="${width}" height="40" aria-hidden="true">${names.join('')}</svg>`;
  return line + svg;
}

/** Returns the state of every node at the start of the diagram. */
function bootsBefore(trace: Trace<Raft>, cut: number): TraceEvent<Raft>[] {
  if (cut === 0) return [];
  const known = new Map<Address, State>();
  for (const event of trace.slice(0, cut)) {
    if ('state' in event && event.state) known.set(event.kind === 'deliver' ? event.to : event.node, event.state);
    if (event.kind === 'crash' || event.kind === 'throw') known.delete(event.node);
  }
  const at = trace[cut]?.at ?? 0;
  return [...known].sort().map(([node, state]) => ({ kind: 'boot', at, node, saved: {}, state }));
}
