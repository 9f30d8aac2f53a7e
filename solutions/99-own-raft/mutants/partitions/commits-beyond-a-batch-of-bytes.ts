/** Has the mistake of `commits-beyond-a-batch`, but limits its messages to 16 kB. Only long values reach this limit. */
import { withChanges } from '@weekend/protocol';
import { ownRaft as wrong } from './commits-beyond-a-batch.ts';

type World = Parameters<typeof wrong.onTimer>[2];
type Node = Parameters<typeof wrong.inspect>[0];

function limitBytes(node: Node, world: World): World {
  const send: World['send'] = (to, message) => {
    if (message.kind !== 'Append') return world.send(to, message);
    const entries = node.log.slice(message.prev);
    while (JSON.stringify(entries).length > 16_384) entries.pop();
    return world.send(to, { ...message, entries });
  };
  return withChanges(world, { send });
}

export const ownRaft: typeof wrong = {
  ...wrong,
  onMessage: (node, from, message, world) => wrong.onMessage(node, from, message, limitBytes(node, world)),
  onTimer: (node, timer, world) => wrong.onTimer(node, timer, limitBytes(node, world)),
};
