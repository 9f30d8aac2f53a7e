/** Lays out the last events of a run for the lane diagram. */

import type { Trace } from '@weekend/protocol';
import type { Raft } from '@weekend/raft';
import { type Layout, layOut } from '@weekend/trace-view/diagram';
import { deliverToClient } from '../../../run/run-event.ts';

export interface Drawing {
  layout: Layout;
  /** For the index of each drawn event in the trace, the step of the run. */
  steps: Record<number, number>;
}

export function draw(run: { readonly trace: Trace<Raft>; eventOf(index: number): number }): Drawing {
  const layout = layOut(run.trace.map(deliverToClient), { maxEvents: 60, isLive: true });
  return { layout, steps: Object.fromEntries(layout.events.map(({ index }) => [index, run.eventOf(index)])) };
}
