/** Gives a note if the reply to an outdated `ConfirmLeader` leads to an outdated read. */
import type { KeyValue } from '@weekend/raft';
import { tryTest } from '../../../later-steps.ts';
import type { MilestoneTest } from '../../../suite.ts';
import { check } from '../check.ts';
import { get, put } from '../client-requests.ts';
import { type KvScenario, leaderlessScenario, runScenarios } from '../cluster.ts';
import { replaced } from '../milestones/replaced-leader.ts';
import { forReads } from '../node.ts';

/** Always passes: it discards any other failure of its scenario, so it costs no points. */
export const noteOutdatedRounds: MilestoneTest<KeyValue> = async (stage, ...options) =>
  void (await tryTest(() => runScenarios(stage, forReads, [{ ...reusesItsRounds, isLarge: true }]), stage, options));

/** n3 receives the rounds of n1 only after n1 has restarted and leads again. Its replies arrive after n1 was replaced. */
const reusesItsRounds: KvScenario = leaderlessScenario(3, (cluster) => {
  const { sim } = cluster;
  cluster.delays('ConfirmLeader', 'to', 'n3');
  cluster.startsWithOldValue();
  for (let read = 0; read < 10; read++) cluster.reads(cluster.ask('n1', get('x', 'consistent')), 'old');
  const rounds = sim.packets.filter(({ to, message }) => to === 'n3' && message.kind === 'ConfirmLeader');
  cluster.restartsLeader();
  cluster.puts('n1', put('y', 'a'));
  for (const packet of rounds) sim.deliver(packet);
  const replies = sim.packets.filter(({ from, message }) => from === 'n3' && message.kind === 'ConfirmLeaderReply');
  replaced(cluster, ['n1'], ({ message }) => message.kind === 'ConfirmLeaderReply');
  const { answers } = cluster.ask('n1', get('x', 'consistent'));
  for (const packet of replies) {
    cluster.passes(5);
    if (answers.length > 0) return;
    sim.deliver(packet);
    check(answers[0]?.kind !== 'read', 'outdated-round-confirmed');
  }
});
