/** The scenes of stage 09. */
import type { Membership, Message, Status } from '@weekend/gossip';
import type { Address } from '@weekend/protocol';
import type { Scenes } from '../../scenes/scene.ts';
import { Members } from './members.ts';
import { rumour } from './rumour.ts';

/** Returns members that add no news to their messages, because that belongs to a later step. */
const quiet = (stage: Membership, count: number): Membership[] =>
  Array(count).fill({ ...stage, selectUpdates: () => [] });

const updateAboutN3 = (kind: Status, from: Address): Message => ({
  kind: 'gossip',
  updates: [{ kind, member: 'n3', incarnation: 1, from }],
});

export const scenes: Scenes<Membership> = {
  'ping-and-ack': {
    begins: ['onPing', 'onProbe', 'onAck'],
    play(stage) {
      const members = new Members(quiet(stage, 3));
      members.probeUntil('n1', 'n2');
      members.beat();
      members.sim.crash('n3');
      members.probeUntil('n1', 'n3');
      members.endPeriod('n1');
      const status = members.status('n1', 'n3');
      return members.finish(
        (says) => ({
          before: members.targets.length === 0 && status === 'alive',
          after:
            says('crashes n3', 'sends-ping n1 n3') && status === 'suspect' && members.status('n1', 'n2') === 'alive',
        }),
        ['n3'],
      );
    },
  },
  'indirect-ping': {
    begins: ['onProbeTimeout', 'onIndirectPing'],
    play(stage) {
      const members = new Members(quiet(stage, 3));
      members.beat();
      members.sim.cut('n1', 'n3');
      members.sim.cut('n3', 'n1');
      members.probeUntil('n1', 'n3');
      members.beat();
      members.fire('n1', 'probe-timeout');
      members.endPeriod('n1');
      const status = members.status('n1', 'n3');
      return members.finish(
        (says) => ({ before: status === 'suspect', after: says('sends-ping n2 n3') && status === 'alive' }),
        ['n3'],
      );
    },
  },
  'round-robin': {
    play(stage) {
      const members = new Members(quiet(stage, 5));
      const others = members.sim.nodes.slice(1);
      for (const _ of others) members.probe('n1');
      const missed = others.find((node) => !members.targets.includes(node));
      const outcomes = { after: !missed, before: members.targets.length === others.length };
      const run = members.finish(() => outcomes, ['pings'], missed ?? members.targets.at(-1));
      return run && { ...run, values: { missed: missed ?? '' } };
    },
  },
  precedence: {
    begins: ['onUpdate'],
    play(stage, _, reference) {
      const members = new Members([...quiet(stage, 1), ...quiet(reference, 2)]);
      const { sim } = members;
      members.beat();
      const older = sim.inject('n3', 'n1', updateAboutN3('alive', 'n3'));
      sim.drop(older);
      members.beat();
      sim.crash('n3');
      members.probeUntil('n2', 'n3');
      members.endPeriod('n2');
      members.fire('n2', 'suspicion n3');
      members.send('n2', 'n1', updateAboutN3('dead', 'n2'));
      const first = members.status('n1', 'n3');
      members.beat();
      sim.deliver(sim.duplicate(older));
      const both = `${first} ${members.status('n1', 'n3')}`;
      return members.finish(
        () => ({ before: both === 'alive alive', harm: both === 'dead alive', after: both === 'dead dead' }),
        ['n3'],
      );
    },
  },
  refutation: {
    play(stage, _, reference) {
      // Spreading is the next step, so n1 adds its own entry to each message.
      const selectUpdates: Membership['selectUpdates'] = ({ me, members }) => {
        const { status: kind = 'alive', incarnation = 1 } = members[me] ?? {};
        return incarnation > 1 ? [{ kind, member: me, incarnation, from: me }] : [];
      };
      const members = new Members([{ ...stage, selectUpdates }, reference]);
      members.beat();
      members.sim.pause('n1');
      members.probeUntil('n2', 'n1');
      members.endPeriod('n2');
      members.beat();
      members.sim.resume('n1');
      members.fire('n1', 'probe-timeout');
      members.probeUntil('n2', 'n1');
      members.beat();
      members.fire('n2', 'suspicion n1');
      const status = members.status('n2', 'n1');
      return members.finish(
        (says) => ({
          before: says('lists n2 suspect') && !says('sets') && status === 'dead',
          after: says('lists n2 suspect', 'sets n1') && status === 'alive',
        }),
        ['n1', 'incarnation'],
        'n2',
      );
    },
  },
  dissemination: rumour,
  'events-and-leave': {
    begins: ['onEvent', 'onLeave'],
    play(stage) {
      const members = new Members(Array(3).fill(stage));
      members.command('n1', { kind: 'send-event', name: 'deploy', payload: '' });
      members.command('n1', { kind: 'leave' });
      const have = (events: number, status: Status): boolean =>
        ['n2', 'n3'].every(
          (node) => members.sim.state(node)?.events.length === events && members.status(node, 'n1') === status,
        );
      return members.finish(() => ({ before: have(0, 'alive'), after: have(1, 'left') }), ['events', 'n1'], 'n2');
    },
  },
};
