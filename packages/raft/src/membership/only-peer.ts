/** Keeps a leader's data about a node that is not a voter apart from its data about the voters, so that no stage counts this node. */
import type { Address, World } from '@weekend/protocol';
import { lastIndex } from '../log.ts';
import { matchIndexOf } from '../runtime/message-size.ts';
import { StageWorld } from '../runtime/stage-world.ts';
import type { Stages } from '../stages.ts';
import type { Leader, Raft, State } from '../state.ts';
import type { Index } from '../term-and-index.ts';

/**
 * Runs `act` with a shallow copy of the state, which has its own `role`, and `node` as its only peer. Keeps the changed fields for the next
 * call. Returns the last entry that the node is known to store.
 */
export function asOnlyPeer(
  stages: Stages,
  state: State,
  node: Address,
  runtime: World<Raft>,
  act: (copy: State, world: World<Raft>) => void,
): Index {
  const role: Leader = { kind: 'leader', nextIndex: { [node]: lastIndex(state.log) + 1 }, matchIndex: { [node]: 0 } };
  const copy: State = { ...state, role, ...state.receivers?.[node], peers: [node] };
  act(copy, new ReceiverWorld(copy, runtime, stages));
  const changed = Object.entries(copy).filter(([field, value]) => value !== Reflect.get(state, field));
  const { peers: _peers, commitIndex: _commitIndex, log: _log, ...kept } = Object.fromEntries(changed);
  state.receivers = { ...state.receivers, [node]: kept };
  return matchIndexOf(copy, node);
}

/** Ignores what a stage saves while it works with the copy. */
class ReceiverWorld extends StageWorld {
  override save(): void {}
}
