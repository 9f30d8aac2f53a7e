/** The leader ignores an older request, but the store skips only an equal `seq`. A new leader that has not applied its log lets one in. */
import { ownRaft as variant } from '../../variants/pre-vote-and-read-index.ts';

export const ownRaft: typeof variant = {
  ...variant,
  onMessage(node, from, message, world) {
    if (message.kind === 'Request' && message.seq < (node.seqs[message.client] ?? 0)) return;
    const { commit, seqs } = node;
    const latest = { ...seqs };
    variant.onMessage(node, from, message, world);
    for (const { write } of node.log.slice(commit, node.commit)) {
      if (!write) continue;
      if (write.op === 'append' && write.seq < (latest[write.client] ?? 0)) node.store[`/${write.key}`] += write.value;
      else latest[write.client] = write.seq;
    }
  },
};
