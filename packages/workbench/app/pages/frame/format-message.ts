/** Words the label of a message on the ring. */

import type { Language } from '@weekend/protocol/language';
import { formatLabel } from '@weekend/trace-view/film';
import type { Words } from '../../messages/en.ts';
import type { DrawnMessage, DrawnNode } from './drawn.ts';

/** Returns the label of a message. It names the term if the sender shows another one, so that colour is never needed. */
export function formatMessage(
  { label, detail, note, fate, term, from }: DrawnMessage,
  nodes: readonly Pick<DrawnNode, 'name' | 'term'>[],
  { frame: w }: Words,
  language: Language,
): string {
  const text = [formatLabel(label, language), detail, note].filter(Boolean).join(' · ');
  const isOld = term !== undefined && !detail && term !== nodes.find(({ name }) => name === from)?.term;
  // Entries and snapshots have their own terms, which can be older than the term of the message.
  const withTerm = ['text', 'entry', 'entries', 'snapshot', 'part'].includes(label[0]) ? w.sentInTerm : w.withTerm;
  const full = isOld ? withTerm(text, term) : text;
  return fate === 'late' || fate === 'again' ? w[fate](full) : full;
}
