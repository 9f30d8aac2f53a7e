/** What the clients of whole nodes can see in stages 03 and 04, in Japanese. */

import type { MistakesTranslation } from '../../../texts/texts.ts';
import { clients } from '../../05-kv-store/texts/clients.ja.ts';
import { store } from '../../05-kv-store/texts/store.ja.ts';
import { type wholeNodeMistakes as en, withHint } from './whole-node.en.ts';

const hint =
  'この実行では、あなたのステージが、ほかの正しいステージやクライアントと一緒に動きます。そのためログが伸び、no-op も入ります。そのときに動作が変わるのはどの行ですか。';

export const wholeNodeMistakes: MistakesTranslation<typeof en> = {
  'client-without-reply': withHint(clients['client-without-reply'], hint),
  'not-linearizable': withHint(clients['not-linearizable'], hint),
  'not-decided': withHint(clients['not-decided'], hint),
  'data-differs': withHint(store['data-differs'], hint),
};
