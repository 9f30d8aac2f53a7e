/** Describes a failed run of replicas in sentences. Keeps only the events that explain the mistake, and marks the faulty one. */
import type { VectorClock } from '@weekend/consistency';
import { handlingNode, narrate } from '@weekend/trace-view/words';
import { longSleep } from '../../long-sleep.ts';
import type { EventLine, RuleViolation } from '../../suite.ts';
import { commonEvent } from '../../texts/events.ts';
import { event } from './check.ts';
import { changes, type Focus, findFault, formatValue, type Step, type Stored, selectSteps } from './key-steps.ts';

type Line = EventLine & { event: number };

const maxLines = 10;

export function withPlainEvents(report: RuleViolation): RuleViolation {
  const { trace = [], mistake } = report;
  const focus = { reason: '', ...mistake?.values, id: mistake?.id } as Focus;
  const { id, node, client, key, found, expected } = focus;
  if (!node || !key) return report;
  const steps = selectSteps(trace, focus);
  const fault = findFault(steps, focus);
  const end = steps.at(-1)?.index ?? 0;
  const lines = steps.map((step): Line => ({ text: describe(step, focus, step === fault), event: step.index }));
  for (const [index, each] of trace.slice(0, end).entries()) {
    const isSkew = each.kind === 'skew' && each.ahead > 0 && (each.ahead < longSleep || each.node === node);
    const isShown = each.isInGap ? !trace[index + 1]?.isInGap : isSkew || each.kind === 'crash';
    if (isShown) lines.push({ text: narrate(trace, index).join(), event: index });
  }
  if (id === 'no-reply') lines.push({ text: event('replica-silent', { node, client }), event: end + 0.5 });
  const pair = `${key} = ${expected}`;
  if (fault === 'not-sent') lines.push({ text: event('replica-unreached', { node, pair }), event: end - 1.5 });
  lines.sort((a, b) => a.event - b.event);
  const deciding = typeof fault === 'object' ? fault.index : undefined;
  const marked = lines.find((line) => line.event === deciding || line.event % 1 !== 0) ?? lines.at(-1);
  const isNamed = ({ event: index }: Line, i: number): boolean => {
    const step = steps.find((each) => each.index === index);
    if (id !== 'wrong-value') return i < 2 || i >= lines.length - 6;
    return (
      !step ||
      step.kind === 'View' ||
      index >= end - 1 ||
      [found, expected].includes(formatValue(step.carried ?? step.after))
    );
  };
  const events = shorten(lines, (line, i) => line === marked || isNamed(line, i)).map(
    (line): EventLine => ({
      ...(line.event % 1 === 0 ? line : { text: line.text }),
      ...(line === marked && { role: 'deciding' }),
    }),
  );
  const turn = trace.findLastIndex((each, i) =>
    fault === 'not-sent' ? each.kind === 'timer' || isPut(each) : i <= (deciding ?? end) && handlingNode(each),
  );
  return { ...report, events, event: turn };
}

const isPut = (each: object): boolean => Reflect.get(each, 'message')?.kind === 'Put';

const sentences = {
  Put: 'replica-Put',
  Get: 'replica-Get',
  Gossip: 'replica-Gossip',
  Update: 'replica-Update',
  Forward: 'replica-Forward',
  Ordered: 'replica-Ordered',
  Replicate: 'replica-Replicate',
  Replicated: 'replica-Replicated',
  View: 'replica-View',
  timer: 'replica-timer',
  delayed: 'replica-delayed',
  Reply: 'replica-Reply',
  written: 'replica-written',
  Refused: 'replica-Refused',
} as const;

function describe(step: Step, { id, reason, client }: Focus, isFault: boolean): string {
  const hasClocks = /^(cause-|client-saw)/.test(reason);
  const { kind, from, to, key, message, carried, after } = step;
  const format = (stored: Stored): string => {
    if (!stored || (stored.value === undefined && stored.time === undefined)) return event('replica-no-entry', { key });
    const [pair, { time, writer = '' }] = [`${key} = ${formatValue(stored)}`, stored];
    if (time === undefined || hasClocks) return pair;
    return event(id === 'copies-differ' ? 'replica-version-by' : 'replica-version', { pair, time, writer });
  };
  const { number, primary = '', backup } = message;
  const values = { from, to, key, number: `${number}`, primary, backup: `${backup}`, value: formatValue(message) };
  let text = event(kind === 'Replicated' && message.number === 0 ? 'replica-none-confirmed' : sentences[kind], {
    ...values,
    pair: format(carried),
    client: `${message.write?.client}`,
    id: `${message.write?.id}`,
  });
  const count = Object.keys(message.entries ?? {}).filter((each) => each !== key).length;
  if (count > 0) text = event('replica-other-keys', { text, count });
  const [name, clock] = message.clock ? ['clock', message.clock] : ['after', message.after];
  if (hasClocks && clock && (kind === 'Update' || (reason.startsWith('client-saw') && [from, to].includes(client))))
    text = event('replica-clock', { text, name, clock: formatClock(clock) });
  const isIgnored = isFault || kind === 'Gossip' || (kind === 'Update' && carried?.value !== after?.value);
  if (!changes(step) && !isIgnored) return text;
  return event(changes(step) ? 'replica-now' : 'replica-still', { text, to, pair: format(after) });
}

/** Replaces the other lines of a long list by their number. */
const shorten = (lines: Line[], isKept: (line: Line, i: number) => boolean): Line[] =>
  lines.flatMap((line, i) => {
    const count = lines.findIndex((other, next) => next >= i && isKept(other, next)) - i;
    if (lines.length <= maxLines || count <= 0) return line;
    const isFirst = i === 0 || isKept(lines[i - 1] as Line, i - 1);
    if (isFirst && count === 1) return line;
    return isFirst ? { text: commonEvent('omitted event', { count }), event: Number.NaN } : [];
  });

/** Returns, for example, `{ n1: 2, n3: 1 }`. */
export function formatClock(clock: VectorClock): string {
  const counts = Object.entries(clock).map((entry) => entry.join(': '));
  return counts.length === 0 ? '{}' : `{ ${counts.join(', ')} }`;
}
