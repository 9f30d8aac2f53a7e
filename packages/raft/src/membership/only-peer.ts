/**
 * The stages send the log only to `state.peers`. For each other receiver, such as a learner, stage 04 runs on a copy of the state, as
 * if it led a second cluster of two nodes. The copy has its own `role` and its own version of the stage's fields.
 */
import { type Address, copyPlainData, type World } from '@weekend/protocol';
import { entriesAfter } from '../log.ts';
import type { Message } from '../messages.ts';
import { matchIndexOf } from '../runtime/message-size.ts';
import { StageWorld } from '../runtime/stage-world.ts';
import type { Replication, Stages } from '../stages.ts';
import type { Leader, Raft, ReceiverData, State } from '../state.ts';
import type { Index } from '../term-and-index.ts';
import { HoldingWorld } from './holding-world.ts';
import { addedFields, createReceiverRole } from './receiver-role.ts';

/** If a copy with data of the stage has missed more entries, it starts again with `onElected`. This limits the work of one event. */
const maxRepeated = 1_000;

/** Runs `act` with the copy for `node`. Returns the last entry that the node is known to store. */
export function asOnlyPeer(
  stages: Stages,
  state: State,
  node: Address,
  runtime: World<Raft>,
  act: (copy: State, world: World<Raft>) => void,
): Index {
  const { roleForReceivers: _role, ...shared } = state;
  for (const field of state.replicationFields ?? []) Reflect.deleteProperty(shared, field);
  const known = findData(state, node);
  const data = known ?? createData(stages.replication, state, node, runtime);
  const copy: State & ReceiverData = { ...shared, ...data, peers: [node] };
  const world = new ReceiverWorld(copy, runtime, stages);
  const seen = known ? known.repeatedUpTo : elect(stages.replication, copy, runtime);
  if (hasOwnData(state) && seen !== undefined) {
    for (const message of repeatCommands(stages.replication, copy, seen, runtime)) world.send(node, message);
    copy.repeatedUpTo = Math.max(seen, state.log.length);
  }
  act(copy, world);
  const changed = Object.entries(copy).filter(([field, value]) => value !== Reflect.get(shared, field));
  const { peers: _peers, commitIndex: _commitIndex, log: _log, ...kept } = Object.fromEntries(changed);
  state.receivers = { ...state.receivers, [node]: kept };
  return matchIndexOf(copy, node);
}

/** Copies the stage's fields, because `onElected` may keep some of them, as it does when the voters change. */
function createData(stage: Replication, state: State, node: Address, runtime: World<Raft>): ReceiverData {
  const fields = Object.fromEntries(
    Object.entries(state).filter(([field]) => state.replicationFields?.includes(field)),
  );
  const role = createReceiverRole(stage, { ...state, ...copyPlainData(fields), peers: [node] }, runtime);
  return { ...copyPlainData(fields), role };
}

const hasOwnData = ({ replicationFields, role }: State): boolean =>
  replicationFields !== undefined || addedFields(role).length > 0;

/** Returns the stored fields of the copy. Returns nothing if `onCommand` cannot run for all entries that the copy has missed. */
function findData(state: State, node: Address): ReceiverData | undefined {
  const data = state.receivers?.[node];
  const { repeatedUpTo = -1 } = { ...data };
  const oldest = Math.max(state.snapshot?.lastIndex ?? 0, state.log.length - maxRepeated);
  return hasOwnData(state) && repeatedUpTo < oldest ? undefined : data;
}

/**
 * Runs `onElected`, and drops its entries and messages, because no election took place. Returns the last index that the stage has
 * seen. If it has appended a no-op, the leader's next entry takes this index.
 */
function elect(stage: Replication, copy: State, runtime: World<Raft>): Index {
  const { log, commitIndex } = copy;
  const end = log.length;
  stage.onElected(copy, new HoldingWorld(copy, runtime));
  const seen = copy.log.length;
  log.length = end;
  Object.assign(copy, { log, commitIndex });
  const { nextIndex = {} } = copy.role as Partial<Leader>;
  for (const [peer, next] of Object.entries(nextIndex)) nextIndex[peer] = Math.min(next, end + 1);
  return seen;
}

/** Runs `onCommand` for each entry after `index`, so that the stage updates its own data. Returns its messages, and keeps the log. */
function repeatCommands(stage: Replication, copy: State, index: Index, runtime: World<Raft>): Message[] {
  const { log, commitIndex, lastApplied } = copy;
  const world = new HoldingWorld(copy, runtime);
  const entries = entriesAfter(log, index);
  const start = log.length - entries.length;
  try {
    log.length = start;
    for (const entry of entries) {
      const end = log.length;
      Object.assign(copy, { commitIndex: Math.min(commitIndex, end), lastApplied: Math.min(lastApplied, end) });
      stage.onCommand(copy, entry.command, world);
      log.length = end;
      log.push(entry);
      Object.assign(copy, { log, commitIndex, lastApplied });
    }
  } catch (error) {
    // The report of the error shows the leader's log.
    log.splice(start, log.length, ...entries);
    throw error;
  }
  return world.messages;
}

/**
 * Saves nothing, and drops the entries that the stage appends. Takes the entries of a message from the leader's log, because the stage
 * may remember an entry that was dropped.
 */
class ReceiverWorld extends StageWorld {
  readonly #log: State['log'];
  readonly #end: Index;

  constructor(copy: State, runtime: World<Raft>, stages: Stages) {
    super(copy, runtime, stages);
    this.#log = copy.log;
    this.#end = copy.log.length;
  }

  override save(): void {
    this.#log.length = this.#end;
  }

  override send(to: Address, message: Message): void {
    this.#log.length = this.#end;
    if (message.kind !== 'AppendEntries') super.send(to, message);
    else super.send(to, { ...message, entries: entriesAfter(this.#log, message.prevLogIndex, message.entries.length) });
  }
}
