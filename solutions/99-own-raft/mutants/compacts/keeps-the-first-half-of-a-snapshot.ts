/** Sends a large store in two halves, one after the other. A follower keeps its first half when the next transfer begins. */
import { withChanges } from '@weekend/protocol';
import { ownRaft as correct, type Functions } from '../../variants/compacts-its-log.ts';

type World = Parameters<Functions['onTimer']>[2];
type State = Parameters<Functions['inspect']>[0] & { first?: { index: number; text: string } | null };
type Transfer =
  | { kind: 'FirstHalf'; index: number; text: string }
  | { kind: 'More' }
  | { kind: 'SecondHalf'; term: number; index: number; lastTerm: number; text: string };

const half = 1_500;

function inHalves(world: World): World {
  const send: World['send'] = (to, message) => {
    const text = message.kind === 'InstallSnapshot' ? JSON.stringify(message.snapshot.store) : '';
    if (message.kind !== 'InstallSnapshot' || text.length <= 2 * half) return world.send(to, message);
    return world.send(to, { kind: 'FirstHalf', index: message.snapshot.index, text: text.slice(0, half) } as never);
  };
  return withChanges(world, { send });
}

export const ownRaft: Functions = {
  ...correct,
  onTimer: (state, timer, world) => correct.onTimer(state, timer, inHalves(world)),
  onMessage(state: State, from, given, world) {
    const message = given as typeof given | Transfer;
    const reply = (transfer: Transfer): void => world.send(from, transfer as never);
    if (message.kind === 'FirstHalf') {
      state.first = { index: message.index, text: state.first?.text ?? message.text };
      reply({ kind: 'More' });
    } else if (message.kind === 'More') {
      const { index, term: lastTerm, store } = state.snapshot;
      const text = JSON.stringify(store).slice(half);
      if (state.role.kind === 'leader') reply({ kind: 'SecondHalf', term: state.currentTerm, index, lastTerm, text });
    } else if (message.kind === 'SecondHalf') {
      const { term, index, lastTerm, text } = message;
      if (state.first?.index !== index) return;
      const snapshot = { index, term: lastTerm, store: JSON.parse(state.first.text + text) };
      correct.onMessage(state, from, { kind: 'InstallSnapshot', term, snapshot }, world);
      state.first = null;
    } else correct.onMessage(state, from, given, inHalves(world));
  },
};
