/**
 * One member of a gossip cluster with the student's stages. This file does what SWIM leaves to the implementation: it
 * calls the handler for each message and timer, adds updates to every message, and exchanges full state.
 */
import { type Address, type Protocol, type World, withChanges } from '@weekend/protocol';
import { recordEffect } from '@weekend/protocol/execution';
import { type Coordinates, initialCoordinates } from './coordinates.ts';
import { receiveEvent, sendEvent } from './events.ts';
import type { Membership } from './membership.ts';
import type { Message, Update } from './messages.ts';
import { answerPushPull, mergeMembers, startPushPull } from './push-pull.ts';
import { measureRoundTrip, notePing } from './round-trips.ts';
import { type Gossip, initialState, type State } from './state.ts';
import { indirectProbes, liveMembers, probeInterval, probeTimeout, updatesPerMessage } from './timing.ts';

/** Returns the protocol of one member, with the functions of stage 09 and, optionally, of stage 10. */
export const gossipNode = (membership: Membership, coordinates?: Coordinates): Protocol<Gossip> => ({
  dynamicMembers: true,

  start(me, peers, _saved, world) {
    const state = initialState(me, peers, coordinates ? initialCoordinates() : null);
    startPushPull(state, world);
    world.setTimer('probe', 0, probeInterval);
    return state;
  },

  onMessage(state, from, message, world) {
    return addingUpdates(membership, state, world, (outer) => {
      for (const update of message.updates ?? [])
        if (update.kind === 'event') receiveEvent(membership, state, update, outer);
        else membership.onUpdate(state, update, outer);
      if (message.kind === 'ack' && coordinates) measureRoundTrip(coordinates, state, from, message, world);
      deliver(membership, state, from, message, outer);
    });
  },

  onTimer(state, timer, world) {
    return addingUpdates(membership, state, world, (outer) => fire(membership, state, timer, outer));
  },
});

function fire(membership: Membership, state: State, timer: Gossip['Timer'], world: World<Gossip>): undefined {
  switch (timer) {
    case 'probe':
      if (!hasLeft(state)) membership.onProbe(state, world);
      // Lifeguard: a member with a bad health score probes more slowly.
      world.setTimer('probe', probeInterval * (state.healthScore + 1));
      world.setTimer('probe-timeout', probeTimeout * (state.healthScore + 1));
      return undefined;
    case 'probe-timeout':
      return membership.onProbeTimeout(state, world);
    case 'push-pull':
      return startPushPull(state, world);
    default:
      return membership.onSuspicionTimeout(state, timer.slice('suspicion '.length), world);
  }
}

function deliver(
  membership: Membership,
  state: State,
  from: Address,
  message: Message,
  world: World<Gossip>,
): undefined {
  switch (message.kind) {
    case 'ping':
      return membership.onPing(state, from, message.sequence, world);
    case 'ack':
      return membership.onAck(state, message.sequence, world);
    case 'indirect-ping':
      return membership.onIndirectPing(state, from, message.sequence, message.target, world);
    case 'gossip':
      return undefined;
    case 'push-pull':
      if (message.reply) answerPushPull(state, from, world);
      return mergeMembers(membership, state, message, world);
    case 'leave':
      membership.onLeave(state, world);
      return spread(state, world);
    case 'send-event':
      sendEvent(membership, state, message, world);
      return spread(state, world);
    default:
      // Ignores a kind of message that only newer versions know.
      return message satisfies never;
  }
}

/** Sends the updates of a client's command at once, because the process may end before the next period. */
function spread(state: State, world: World<Gossip>): undefined {
  const others = liveMembers(state);
  for (let i = 0; i < indirectProbes && others.length > 0; i++) {
    const to = world.choose(others);
    others.splice(others.indexOf(to), 1);
    world.send(to, { kind: 'gossip' });
  }
}

/**
 * Runs handlers, then sends their messages with updates, and with this node's coordinate in each ack. `selectUpdates`
 * runs after the handler, never during it.
 */
function addingUpdates(
  membership: Membership,
  state: State,
  world: World<Gossip>,
  handle: (world: World<Gossip>) => void,
): undefined {
  const sends: { to: Address; message: Message }[] = [];
  const send = (to: Address, message: Message): void => {
    // Copies the message, because the handler may change it afterwards.
    const sent = { to, message: { ...message } };
    sends.push(sent);
    // The runtime gets the message only after the call has ended, too late for the call's record.
    recordEffect(sent);
  };
  handle(withChanges(world, { send }));
  for (const { to, message } of sends) {
    if (message.kind === 'ping') notePing(state, to, message.sequence, world.now);
    const updates = message.kind === 'push-pull' ? [] : selectedUpdates(membership, state, to);
    const coordinate = message.kind === 'ack' && state.coordinates ? { coordinate: state.coordinates.own } : {};
    world.send(to, { ...message, ...coordinate, ...(updates.length > 0 && { updates }) });
  }
}

/** Returns no updates while the stage's `selectUpdates` is not written. */
const selectedUpdates = (membership: Membership, state: State, to: Address): Update[] =>
  membership.selectUpdates(state, to, updatesPerMessage) ?? [];

const hasLeft = ({ me, members }: State): boolean => members[me]?.status === 'left';
