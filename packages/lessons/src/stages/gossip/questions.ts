/** The runs that answer the questions of stage 09. */
import type { Membership, Status } from '@weekend/gossip';
import type { Scenes } from '../../scenes/scene.ts';
import { Members } from './members.ts';

export const questions: Scenes<Membership> = {
  'indirect-ping': {
    play(stage) {
      const members = new Members([stage, stage, stage]);
      members.beat();
      members.sim.pause('n3');
      members.probeUntil('n1', 'n3');
      members.beat();
      members.fire('n1', 'probe-timeout');
      members.endSetUp();
      members.beat();
      members.fire('n1', 'probe');
      const decided = members.sim.trace.length - 1;
      const status = members.status('n1', 'n3');
      members.beat();
      members.sim.resume('n3');
      members.fire('n3', 'probe-timeout');
      return members.finish(() => ({ 1: status === 'alive', 2: status === 'suspect' }), ['n3'], 'n1', decided);
    },
  },
  precedence: {
    play(stage) {
      const members = new Members([stage, stage, stage]);
      const report = (kind: Status, incarnation: number): void =>
        members.send('n2', 'n1', { kind: 'gossip', updates: [{ kind, member: 'n3', incarnation, from: 'n2' }] });
      report('dead', 1);
      members.endSetUp();
      report('suspect', 2);
      members.probeUntil('n1', 'n3');
      return members.finish(() => ({ [members.targets.includes('n3') ? 2 : 1]: true }), ['n3']);
    },
  },
  refutation: {
    play(stage) {
      // The question names two members. A third one would forward the pings, and no member would be declared dead.
      const members = new Members([stage, stage]);
      const pairs = [
        ['n1', 'n2'],
        ['n2', 'n1'],
      ] as const;
      members.sim.partition([['n1'], ['n2']]);
      members.endSetUp();
      for (const [node] of pairs) {
        members.probe(node);
        members.endPeriod(node);
      }
      members.beat();
      for (const [node, other] of pairs) members.fire(node, `suspicion ${other}`);
      const dead = pairs.filter(([node, other]) => members.status(node, other) === 'dead').length;
      return members.finish(() => ({ [dead + 1]: true }), ['n1', 'n2']);
    },
  },
};
