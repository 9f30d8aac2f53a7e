/** Chooses the events that a report shows. */
import type { Address, Shape, Trace, TraceEvent } from '@weekend/protocol';
import { formatFields } from '@weekend/trace-view/text';
import { handlingNode } from '@weekend/trace-view/words';
import type { CheckFailed } from '../../check.ts';
import type { Story } from '../../suite.ts';
import { commonEvent } from '../../texts/events.ts';
import { event } from './check.ts';
import { describeEvents, type Line } from './describe-events.ts';
import type { Driver } from './driver.ts';
import { isClient, type Judge } from './judge.ts';
import { nameRequest } from './notation.ts';

const maxEvents = 60;

/** `message`: the English text of the failure, whose requests the story must show. */
export function formatStory(trace: Trace<Shape>, judge: Judge, message: string): Story {
  // If `start` throws, it does so on each node.
  const shown = trace.slice(0, trace.findIndex(({ kind }) => kind === 'throw') + 1 || undefined);
  const deciding = shown.findLast(handlingNode);
  const all = foldRows(describeEvents(shown, judge, message, deciding));
  return toStory(all.length <= maxEvents ? all : selectLines(all, deciding));
}

/** Keeps the most important lines that fit, and counts the others. */
function selectLines(all: readonly Line[], deciding: object | undefined): Line[] {
  const latestFirst = all.toReversed();
  const byImportance = [
    ...all.filter(({ source }) => source === deciding),
    ...all.slice(0, 5),
    ...latestFirst.filter(({ isNamed }) => isNamed).slice(0, 8),
    ...latestFirst.slice(0, 12),
    ...latestFirst.filter(({ change }) => change === 'major'),
    ...latestFirst.filter(({ isRepeated }) => isRepeated).slice(0, 8),
    ...latestFirst.filter(({ change }) => change),
    ...latestFirst,
  ];
  const kept = new Set<Line>();
  let best: Line[] = [];
  for (const line of new Set(byImportance)) {
    const lines = countGaps(all, kept.add(line));
    if (lines.length > maxEvents) break;
    best = lines;
  }
  return best;
}

/** Replaces each row of several lines that are not kept with their number. */
function countGaps(all: readonly Line[], kept: ReadonlySet<Line>): Line[] {
  return splitRows(all, (line, i) => (kept.has(line) && !line.count ? i : 'gap')).flatMap((row) => {
    const count = row.reduce((sum, line) => sum + (line.count ?? 1), 0);
    return row.length > 1 ? [{ text: commonEvent('more-events', { count }) }] : row;
  });
}

/** Of more than five messages of one kind in a row, keeps the first, the last, and those that the failure names. */
function foldRows(lines: readonly Line[]): Line[] {
  const kindOf = ({ source, isNamed }: Line, i: number): unknown => {
    const each = source as TraceEvent<Shape>;
    return each.kind === 'deliver' && !isNamed ? `${each.to} ${each.message.kind}` : i;
  };
  return splitRows(lines, kindOf).flatMap((row) => {
    const count = row.length - 2;
    return count > 3 ? row.toSpliced(1, count, { text: event('own-more', { count }), count }) : row;
  });
}

/** Groups the lines that follow each other and have the same key. */
function splitRows(lines: readonly Line[], keyOf: (line: Line, i: number) => unknown): Line[][] {
  const keys = lines.map(keyOf);
  const rows: Line[][] = [];
  for (const [i, line] of lines.entries())
    if (i > 0 && keys[i] === keys[i - 1]) rows.at(-1)?.push(line);
    else rows.push([line]);
  return rows;
}

/** Shows the loss and the request that the failure names, the last message of each kind to or from its node, and the last Views. */
export function formatStandstill(trace: Trace<Shape>, driver: Driver, { message, mistake }: CheckFailed): Story {
  const { sim, judge } = driver;
  const { node, loss }: { node?: Address; loss?: object } = mistake?.values ?? {};
  const all = describeEvents(trace, judge, message);
  const lengthOf = (each = ''): number | undefined => judge.logs.views.get(each)?.log.length;
  const kindOf = ({ source, change, isNamed }: Line): string | undefined => {
    const each = source as TraceEvent<Shape>;
    if (isNamed && 'message' in each) return `${change} ${JSON.stringify(each.message)}`;
    if (each.kind !== 'deliver') return change ? each.kind : undefined;
    const isExchange = !isClient(each.from) && (each.from === node || each.to === node);
    // The messages of a peer with another log could explain that.
    const peer = [each.from, each.to].find((one) => lengthOf(one) !== lengthOf(node));
    return isExchange ? `${each.from === node} ${peer} ${each.message.kind}` : undefined;
  };
  const recent = all.filter((line, i) => line.isNamed || i >= all.length - maxEvents);
  const last = new Set(new Map(recent.filter(kindOf).map((line) => [kindOf(line), line])).values());
  const views = [...judge.logs.views].map(([each, view]) => {
    if (!sim.isUp(each)) return { text: event('own-down', { node: each }) };
    const shown = { ...view, log: view.log.slice(view.compacted), committed: view.committed.slice(view.compacted) };
    const end = event('own-last-view', { node: each, view: formatFields(shown) });
    const timers = sim.timers(each).map(({ timer }) => `\`${timer}\``);
    const values = { event: end, node: each, timers: timers.join(', ') };
    return { text: event(timers.length > 0 ? 'own-timers' : 'own-no-timer', values) };
  });
  const kept = all.filter((line) => last.has(line));
  const earlier = [...judge.causes]
    .flatMap(([what, events]) => (what !== 'loss' || loss ? describeEvents(events, judge, '').slice(-1) : []))
    .filter(({ source }, i, lines) => ![...kept, ...lines.slice(0, i)].some((line) => line.source === source));
  const events = [...earlier, ...kept].sort(byTime);
  return toStory([{ text: event('own-selection') }, ...events, ...views, ...nameMissingRequest(driver, node)]);
}

/** Names the request at which a follower is stuck, because the View of a long log shows only its end. Prefers the node `named`. */
function nameMissingRequest(driver: Driver, named: Address | undefined): Line[] {
  const leader = driver.leaderOf(driver.running);
  const log = leader ? driver.view(leader).log : [];
  for (const node of driver.running.toSorted((a, b) => Number(b === named) - Number(a === named))) {
    const request = log.find((each, i) => each !== driver.view(node).log[i]);
    if (leader && request) return [{ text: event('own-missing', { node, leader, request: nameRequest(request) }) }];
  }
  return [];
}

const byTime = (a: Line, b: Line): number => (a.source as TraceEvent<Shape>).at - (b.source as TraceEvent<Shape>).at;

const toStory = (sentences: readonly Line[]): Story => ({
  story: sentences.map(({ text }) => text),
  sentences,
  isAnyProtocol: true,
});
