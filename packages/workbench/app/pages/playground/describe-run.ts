/** Says what has just happened, with the sentences of the films and of the announcements for screen readers. */

import type { Language } from '@weekend/protocol/language';
import { formatCaption, type Phrase } from '@weekend/trace-view/film';
import { isOldLeader } from '@weekend/trace-view/symbols';
import type { RunEvent, UserAction, View } from '../../../run/index.ts';
import type { Words } from '../../messages/en.ts';

/** The caption keeps several lines, because events can follow each other faster than the user reads. */
const maxLines = 4;

/** Returns the lines of the caption, the newest last. */
export function describeRun(events: readonly RunEvent[], view: View, words: Words, language: Language): string[] {
  const format = (phrase: Phrase): string => formatCaption([phrase], language).replaceAll('`', '');
  function describeEvent(event: RunEvent): string[] {
    const { byHand } = event;
    const news = describeNews(event, words, language);
    if (news.length > 0 || !byHand) return news;
    const phrase = byHand.done && describeAction(byHand.action, view);
    return [phrase ? format(phrase) : words.run.byHand({ ...byHand, line: '' })];
  }
  // The sentence about links describes their present state, so it fits only their last change.
  const lastLinkChange = events.findLast(changesLinks);
  const lines = events.flatMap((event) => {
    if (changesLinks(event) && event !== lastLinkChange) return [];
    const both = [describeEvent(event), event.logChange ? [format(event.logChange)] : []];
    // The leader of a cluster with one node stores an entry and commits it in one event.
    return (event.update?.kind === 'commits' ? both.reverse() : both).flat();
  });
  if (lines.length === 0) return [format(describeCluster(view))];
  return lines.filter((line, i) => line !== lines[i - 1]).slice(-maxLines);
}

/** Returns the important changes of an event. A screen reader announces them too. */
export function describeNews({ update, election }: RunEvent, { run }: Words, language: Language): string[] {
  const lines = election.map((line) => formatCaption(line, language));
  if (!update || update.kind === 'leads' || update.kind === 'stands') return lines;
  return [run.update(update), ...lines];
}

const linkActions: readonly string[] = ['cut', 'join', 'heal'];

const changesLinks = ({ byHand }: RunEvent): boolean =>
  byHand?.done === true && linkActions.includes(byHand.action.kind);

function describeAction(action: UserAction, { cuts }: View): Phrase | undefined {
  if (action.kind === 'pause' || action.kind === 'resume') return [`${action.kind}s`, { node: action.node }];
  if (action.kind === 'ask' && action.ask.kind === 'put')
    return ['request', { text: `${action.ask.key}=${action.ask.value}`, to: action.node }];
  if (!linkActions.includes(action.kind)) return undefined;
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
