/** Chooses the plain words for an event of a trace. */
import type { Shape, UntimedEvent } from '@weekend/protocol';
import { type Envelope, encodeMessage } from './messages.ts';
import { phrase } from './templates.ts';

/** Returns an encoded text. Returns undefined for saves and for changes of the network's settings. */
export function encodeEvent<S extends Shape>(event: UntimedEvent<S>): string | undefined {
  switch (event.kind) {
    case 'deliver':
    case 'send':
    case 'inject':
    case 'duplicate':
      return withDetails(event);
    case 'drop':
      return phrase(event.why === 'lost' ? 'lost' : `lost-${event.why}`, { event: withDetails(event), node: event.to });
    case 'boot':
      return phrase('starts', { node: event.node });
    case 'timer':
      return timer(event.node, event.timer);
    case 'throw':
      return describeError(event.node, event.error);
    case 'crash':
      return phrase(event.unsaved ? 'crash-unsaved' : event.unsent ? 'crash-unsent' : 'crash', { node: event.node });
    case 'pause':
    case 'resume':
      return phrase(event.kind, { node: event.node });
    case 'cut':
    case 'join':
      return phrase(event.kind, { from: event.from, to: event.to });
    case 'partition':
      return phrase('partition', { groups: event.groups.map((group) => group.join(' ')).join(' | ') });
    case 'heal':
      return phrase('heal');
    case 'skew':
      return clock(event);
    case 'save':
    case 'network':
      return undefined;
    default:
      return event satisfies never;
  }
}

function withDetails(envelope: Envelope): string {
  const { sentence, details } = encodeMessage(envelope);
  if (details === '') return sentence;
  const hasUpdates =
    ['updates', 'members'].some((field) => field in envelope.message) || envelope.message.kind === 'Gossip';
  return phrase(hasUpdates ? 'with-news' : 'with-details', { sentence, details });
}

const timer = (node: string, name: string): string =>
  name === 'election' || name === 'heartbeat'
    ? phrase(`${name}-timer`, { node })
    : phrase('timer', { node, timer: name });

const day = 86_400_000;

function clock({ node, rate, ahead }: { node: string; rate: number; ahead: number }): string {
  if (ahead >= day) return phrase('clock-days', { node, days: Math.round(ahead / day) });
  return rate === 1 ? phrase('clock-ahead', { node, ms: ahead }) : phrase('clock-rate', { node, rate });
}

/** The framework reports a broken handler contract as an error, which the student's code did not throw. */
function describeError(node: string, error: string): string {
  const [, field] = /not deterministic: .*, (\S+) differed$/.exec(error) ?? [];
  if (field) return phrase('results-differ', { node, field });
  const isContract = /^your (handler|state) |returned a promise|a handler returns nothing/.test(error);
  return isContract ? phrase('breaks-contract', { node, error }) : phrase('throws', { node, error });
}
