/** Keeps the end of a long trace, with the state of each node before that part. */

import type { Shape, Trace, TraceEvent } from '@weekend/protocol';
import { handlingNode } from '@weekend/trace-view/words';

/** The maximum number of events. Longer traces are too long to step through. */
const longestTrace = 2_000;

export function traceTail<S extends Shape>(trace: Trace<S>): Trace<S> {
  const cut = trace.length - longestTrace;
  if (cut <= 0) return trace;
  const last = new Map<string, TraceEvent<S>>();
  const boots: TraceEvent<S>[] = [];
  for (const event of trace.slice(0, cut)) {
    const node = event.kind === 'crash' || event.kind === 'throw' ? event.node : handlingNode(event);
    if (node === undefined) continue;
    if (!last.has(node)) boots.push(event);
    last.set(node, event);
  }
  const known = [...last.values()].filter((event) => !boots.includes(event)).sort((a, b) => a.at - b.at);
  return [...boots, ...known, ...trace.slice(cut)];
}
