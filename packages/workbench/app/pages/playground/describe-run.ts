/** Says what has just happened, with the sentences of the films and of the announcements for screen readers. */
import { formatCaption, type Phrase } from '@weekend/trace-view/film';
import { isOldLeader } from '@weekend/trace-view/symbols';
import type { RunEvent, UserAction, View } from '../../../run/index.ts';
import type { Language } from '../../../server/language.ts';
import type { Words } from '../../messages/en.ts';

/** Returns two sentences, because two events can follow each other faster than the user reads. */
export function describeRun(
  events: readonly RunEvent[],
  view: View,
  { run }: Words,
  language: Language,
): [previous: string | undefined, last: string] {
  const format = (phrase: Phrase): string => formatCaption([phrase], language).replaceAll('`', '');
  function describeEvent({ update, byHand }: RunEvent): string | undefined {
    if (update) return run.update(update);
    if (!byHand) return undefined;
    const phrase = byHand.done && describeAction(byHand.action, view);
    return phrase ? format(phrase) : run.byHand({ ...byHand, line: '' });
  }
  const sentences = events.flatMap((event) => {
    const both = [describeEvent(event), event.logChange && format(event.logChange)];
    // The leader of a cluster with one node stores an entry and commits it in one event.
    return (event.update?.kind === 'commits' ? both.reverse() : both).filter((each) => each !== undefined);
  });
  const last = sentences.at(-1) ?? format(describeCluster(view));
  return [sentences.findLast((sentence) => sentence !== last), last];
}

function describeAction(action: UserAction, { cuts }: View): Phrase | undefined {
  if (action.kind === 'pause' || action.kind === 'resume') return [`${action.kind}s`, { node: action.node }];
  if (action.kind === 'ask' && action.ask.kind === 'put')
    return ['request', { text: `${action.ask.key}=${action.ask.value}`, to: action.node }];
  if (!['cut', 'join', 'heal'].includes(action.kind)) return undefined;
  // One button changes several links, so the sentence is about the node that now has the most broken links.
  const unreachable = (node: string): string[] => cuts.flatMap(({ from, to }) => (from === node ? to : []));
  const senders = cuts
    .map(({ from }) => from)
    .filter((node) => action.kind !== 'cut' || node === action.from || node === action.to);
  const [node] = senders.sort((a, b) => unreachable(b).length - unreachable(a).length);
  if (node) return ['cut', { nodes: node, others: unreachable(node).join(' ') }];
  return cuts.length === 0 ? ['healed'] : undefined;
}

/** Describes a cluster whose recent events are all routine. */
function describeCluster({ nodes }: View): Phrase {
  const leader = nodes.find((node) => node.role === 'leader' && !isOldLeader(node, nodes));
  return leader ? ['leads', { node: leader.address, term: leader.term }] : ['start', { size: nodes.length }];
}
