/** Sends a large snapshot in parts. The follower looks only at their numbers, so it can join parts of different snapshots. */
import { withChanges } from '@weekend/protocol';
import { ownRaft as correct, type Functions } from '../../variants/compacts-its-log.ts';

type World = Parameters<Functions['onTimer']>[2];
type Part = { kind: 'Part'; number: number; count: number; text: string };

function inParts(world: World): World {
  const send: World['send'] = (to, message) => {
    const texts = message.kind === 'InstallSnapshot' ? (JSON.stringify(message).match(/.{1,1024}/g) ?? []) : [];
    if (texts.length <= 1) return world.send(to, message);
    for (const [number, text] of texts.entries())
      world.send(to, { kind: 'Part', number, count: texts.length, text } satisfies Part as never);
  };
  return withChanges(world, { send });
}

export const ownRaft: Functions = {
  ...correct,
  onTimer: (state, timer, world) => correct.onTimer(state, timer, inParts(world)),
  onMessage(state: Parameters<Functions['inspect']>[0] & { parts?: Record<number, string> }, from, given, world) {
    const message = given as typeof given | Part;
    if (message.kind !== 'Part') return correct.onMessage(state, from, message, inParts(world));

    state.parts = { ...state.parts, [message.number]: message.text };
    const texts = Object.values(state.parts);
    if (texts.length < message.count) return undefined;
    state.parts = {};
    return correct.onMessage(state, from, JSON.parse(texts.join('')), world);
  },
};
