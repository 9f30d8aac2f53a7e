/** Says what has just happened, with the sentences of the films and of the announcements for screen readers. */
import { formatCaption, type Phrase } from '@weekend/trace-view/film';
import type { FunctionComponent } from 'preact';
import type { RunEvent, UserAction, View } from '../../../../run/index.ts';
import { language, words } from '../../../messages/words.ts';
import { listedEvents } from '../model.ts';

/** The previous sentence stays in grey, because two events can follow each other faster than the user reads. */
export const Caption: FunctionComponent<{ view: View }> = ({ view }) => {
  const sentences = listedEvents.value.flatMap((event) => describeEvent(event, view));
  const last = sentences.at(-1) ?? format(describeCluster(view));
  return (
    <p class="run-caption">
      {sentences.findLast((sentence) => sentence !== last)} <strong>{last}</strong>
    </p>
  );
};

const format = (phrase: Phrase): string => formatCaption([phrase], language.value).replaceAll('`', '');

function describeEvent({ logChange, update, byHand }: RunEvent, view: View): string[] {
  const { run } = words.value;
  const phrase = byHand?.done && describeAction(byHand.action, view);
  const main = update ? run.update(update) : phrase ? format(phrase) : byHand && run.byHand({ ...byHand, line: '' });
  return [main, logChange && format(logChange)].filter((sentence) => sentence !== undefined);
}

function describeAction(action: UserAction, { cuts }: View): Phrase | undefined {
  if (action.kind === 'pause' || action.kind === 'resume') return [`${action.kind}s`, { node: action.node }];
  if (action.kind === 'ask' && action.ask.kind === 'put')
    return ['request', { text: `${action.ask.key}=${action.ask.value}`, to: action.node }];
  if (!['cut', 'join', 'heal'].includes(action.kind)) return undefined;
  // One button changes several links, so the sentence is about the node that now has the most broken links.
  const unreachable = (node: string): string[] => cuts.flatMap(({ from, to }) => (from === node ? to : []));
  const [node] = cuts.map(({ from }) => from).sort((a, b) => unreachable(b).length - unreachable(a).length);
  return node ? ['cut', { nodes: node, others: unreachable(node).join(' ') }] : ['healed'];
}

/** Describes a cluster whose recent events are all routine. */
function describeCluster({ nodes }: View): Phrase {
  const [leader] = nodes.filter(({ role }) => role === 'leader').sort((a, b) => b.term - a.term);
  return leader ? ['leads', { node: leader.address, term: leader.term }] : ['start', { size: nodes.length }];
}
