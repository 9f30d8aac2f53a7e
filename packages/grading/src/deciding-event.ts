/** Finds the event of a trace that broke a rule. */
import type { Shape, TraceEvent } from '@weekend/protocol';
import type { FailureReport } from './suite.ts';
import type { Mistake } from './texts/texts.ts';

/**
 * Adds `event` unless the suite has set it: the handler call that threw, or the last handler call of the node that the mistake
 * names, or the last handler call. The messages and crashes that follow it in the trace break no rule.
 */
export function withDecidingEvent<Report extends FailureReport & { mistake?: Mistake }>(report: Report): Report {
  const { trace, event, mistake } = report;
  if (!trace || event !== undefined) return report;
  const thrownAt = trace.findIndex(({ kind }) => kind === 'throw');
  const nodes = trace.slice(0, thrownAt < 0 ? undefined : thrownAt).map(handlingNode);
  const named: unknown = Reflect.get(mistake?.values ?? {}, 'node');
  const isNamed = typeof named === 'string' && nodes.includes(named);
  const index = isNamed ? nodes.lastIndexOf(named) : nodes.findLastIndex((node) => node !== undefined);
  return { ...report, event: index < 0 ? null : index };
}

/** Returns the node whose handler runs in this event. */
export function handlingNode(event: TraceEvent<Shape>): string | undefined {
  if (event.kind === 'deliver') return event.to;
  return event.kind === 'boot' || event.kind === 'timer' ? event.node : undefined;
}
