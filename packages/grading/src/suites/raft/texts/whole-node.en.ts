/** What the clients of whole nodes can see in stages 03 and 04, in English. The texts are those of stage 05, with another hint. */

import type { MistakeText } from '../../../texts/texts.ts';
import { clients } from '../../05-kv-store/texts/clients.en.ts';
import { store } from '../../05-kv-store/texts/store.en.ts';

export const wholeNodeHint =
  'In this run, your stage works together with clients and with correct code for the other stages. So the log grows, and also contains no-ops. Which of your lines behaves differently then?';

/** Returns the same text with this hint, and without a function of stage 05. */
export const withHint =
  <Values extends unknown[]>(describe: (...values: Values) => MistakeText, hint: string) =>
  (...values: Values): MistakeText => {
    const { suspect: _, ...text } = describe(...values);
    return { ...text, hint };
  };

export const wholeNodeMistakes = {
  'client-without-reply': withHint(clients['client-without-reply'], wholeNodeHint),
  'not-linearizable': withHint(clients['not-linearizable'], wholeNodeHint),
  'not-decided': withHint(clients['not-decided'], wholeNodeHint),
  'data-differs': withHint(store['data-differs'], wholeNodeHint),
};
