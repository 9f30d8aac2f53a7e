/** Puts the messages, events and nodes of a run into plain words, in English or Japanese. Uses no API of Node.js. */
import type { Address, Shape, UntimedEvent } from '@weekend/protocol';
import { readNode } from '../state/read-node.ts';
import { encodeEvent } from './events.ts';
import { type Envelope, encodeMessage, type MessageWords } from './messages.ts';
import { encodeFacts, type Facts } from './node-state.ts';
import { decodeWords, type Language, phrase } from './templates.ts';

export type { Envelope, MessageWords } from './messages.ts';
export { encodeState, handlingNode, narrate, nodeOf } from './narrate.ts';
export type { Facts } from './node-state.ts';
export { decodeWords, formatTerms, type Language, phrase, wordTemplates } from './templates.ts';

export function describeMessage(envelope: Envelope, language: Language): MessageWords {
  const { sentence, details, label } = encodeMessage(envelope);
  const decode = (text: string): string => decodeWords(text, language);
  return { sentence: decode(sentence), details: decode(details), label: decode(label) };
}

/** Returns, for example, `n1 crashes`. Returns undefined for saves and for changes of the network's settings. */
export function describeEvent<S extends Shape>(event: UntimedEvent<S>, language: Language): string | undefined {
  const encoded = encodeEvent(event);
  return encoded && decodeWords(encoded, language);
}

/** Returns, for example, `{ role: 'follower in term 5', vote: 'voted for n2', … }`. */
export const describeFacts = (state: object, language: Language): Facts =>
  Object.fromEntries(
    Object.entries(encodeFacts(readNode(state))).map(([topic, text]) => [topic, decodeWords(text, language)]),
  );

/** Returns, for example, `n1 becomes the leader of term 5`. */
export const describeRole = (
  node: Address,
  { role, currentTerm }: { role: { kind: 'follower' | 'candidate' | 'leader' }; currentTerm: number },
  language: Language,
): string => decodeWords(phrase(`becomes-${role.kind}`, { node, term: currentTerm }), language);
