/** Puts each event of a run into plain words. Below an event stands only how the node's View changed, because a state has many fields. */
import type { Address, Shape, Trace, TracedMessage, TraceEvent, TurnEvent } from '@weekend/protocol';
import { changes, formatFields, shortFormatter } from '@weekend/trace-view/text';
import { handlingNode, narrate, phrase } from '@weekend/trace-view/words';
import type { Request, View } from '../../../../../solutions/99-own-raft/own-raft.ts';
import type { Sentence } from '../../suite.ts';
import { event } from './check.ts';
import { isClient, type Judge } from './judge.ts';
import { nameAddress, nameRequest } from './notation.ts';

export interface Line extends Sentence {
  /** How the node's View changes. `minor`: it only gets more requests, or commits more. */
  change?: 'major' | 'minor' | undefined;
  /** Whether a message arrives for the second time. */
  isRepeated?: boolean;
  /** The number of events, if the line stands for several. */
  count?: number;
}

/** A message and its copies. `term`: that of the sender. */
type Origin = { term?: number | undefined; hasArrived?: true };

/** `failure`: the English text of the failure. The lines of the requests that it names get `isNamed`. */
export function describeEvents(trace: Trace<Shape>, judge: Judge, failure: string, deciding?: object): Line[] {
  const before = new Map<Address, { view: View; state: object }>();
  const origins = new Map<number, Origin>();
  const namedClients = new Set<Address>();
  /** For the sentence of each timer, its firings that have no line yet. */
  const unlisted = new Map<string, number>();

  function describe(source: TraceEvent<Shape>, hasEffects: boolean): Line | undefined {
    switch (source.kind) {
      case 'send':
        return describeSend(source);
      case 'duplicate':
        origins.set(source.id, origins.get(source.copyOf) ?? {});
        return undefined;
      case 'crash':
      case 'throw':
        return { text: narrate([source], 0).join(), change: 'major' };
      case 'skew':
        return { text: event('own-clock', { node: source.node, ms: source.ahead }) };
      case 'boot':
      case 'timer':
        return describeOwnEvent(source, hasEffects);
      case 'deliver': {
        const isNamed =
          source.message.kind === 'Request' &&
          isClient(source.from) &&
          failure.includes(nameRequest(source.message as Request));
        if (isNamed) namedClients.add(nameAddress(source.from));
        const isRepeated = origins.get(source.id)?.hasArrived === true;
        const line = { ...addChanges(source, describeDelivery(source)), isNamed, isRepeated };
        return source.message.kind === 'Compact' ? { ...line, change: 'major' } : line;
      }
      default:
        // A partition or a loss only explains why a message does not arrive.
        return undefined;
    }
  }

  /** Leaves out a first start. A timer without any visible effect, such as a tick, is counted in its next line. */
  function describeOwnEvent(
    source: TraceEvent<Shape> & { kind: 'boot' | 'timer' },
    hasEffects: boolean,
  ): Line | undefined {
    const { node } = source;
    const isRestart = source.kind === 'boot' && before.has(node);
    const sentence =
      source.kind === 'timer'
        ? phrase('timer', { node, timer: source.timer })
        : phrase(isRestart ? 'restarts' : 'starts', { node });
    const count = unlisted.get(sentence) ?? 0;
    const line = addChanges(source, count > 0 ? event('own-firings', { event: sentence, count }) : sentence);
    const isListed = isRestart || hasEffects || line.change || source === deciding;
    unlisted.set(sentence, isListed ? 0 : count + 1);
    return isListed ? line : undefined;
  }

  function describeSend({ id, from, to, message }: TracedMessage<Shape>): Line | undefined {
    origins.set(id, { term: before.get(from)?.view.term });
    if (!isClient(to)) return undefined;
    return {
      text: event('own-reply', { from, to: nameAddress(to), text: shortFormatter.message(message) }),
      isNamed: namedClients.has(nameAddress(to)),
    };
  }

  function describeDelivery({ id, from, to: node, message }: TracedMessage<Shape>): string {
    const origin = origins.get(id) ?? {};
    const receives = event('own-receives', { from: nameAddress(from), node, text: shortFormatter.message(message) });
    const text = origin.hasArrived ? event('own-again', { event: receives }) : receives;
    origin.hasArrived = true;
    const term = before.get(node)?.view.term ?? 0;
    const sent = origin.term ?? term;
    return sent < term ? event('own-outdated', { event: text, from, node, sent, term }) : text;
  }

  function addChanges(source: TraceEvent<Shape> & TurnEvent<Shape>, sentence: string): Line {
    const node = handlingNode(source) as Address;
    const old = before.get(node);
    const view = judge.viewsByEvent.get(source);
    const { state } = source;
    if (view && state) before.set(node, { view, state });
    if (!old || !view || !state) return { text: sentence };

    const changed = formatChanges(old.view, view);
    const text = changed ? event('own-view', { event: sentence, node, view: changed }) : sentence;
    const fields = source === deciding || source.kind === 'boot' ? formatChanges(old.state, state) : '';
    const change = source.kind === 'boot' ? 'major' : rateChange(old.view, view, changed);
    return { text: fields ? event('own-fields', { event: text, fields }) : text, change };
  }

  return trace.flatMap((source, i) => {
    const line = describe(source, ['save', 'send'].includes(trace[i + 1]?.kind ?? ''));
    return line && !source.isInGap ? [{ ...line, source }] : [];
  });
}

function rateChange(before: View, after: View, changed: string): Line['change'] {
  if (
    before.isLeader !== after.isLeader ||
    before.compacted !== after.compacted ||
    before.log.some((request, i) => request !== after.log[i])
  )
    return 'major';
  return changed ? 'minor' : undefined;
}

/** Formats each field that differs, as a whole. */
function formatChanges(before: object, after: object): string {
  const fields = changes(before, after, (value) => value !== before && value !== after);
  return formatFields(Object.fromEntries(fields.map(({ path, after: value }) => [path, value])));
}
