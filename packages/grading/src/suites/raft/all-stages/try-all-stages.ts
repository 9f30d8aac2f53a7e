/** Runs one stage in the node of a real cluster, with correct code for the other four. The cluster grows and shrinks, takes snapshots and has locks. */

import type { Address } from '@weekend/protocol';
import { findMissingFeatures, type KeyValue, membersAt, raftNode, type Stages } from '@weekend/raft';
import { Random } from '@weekend/simulator';
import { trySeeds } from '../../../seeds.ts';
import { StageError } from '../../../stage-errors.ts';
import type { RandomOptions, RuleViolation } from '../../../suite.ts';
import { commonEvent } from '../../../texts/events.ts';
import { noSession } from '../../05-kv-store/client-requests.ts';
import { KvSimulation } from '../../05-kv-store/kv-simulation.ts';
import type { KvShape } from '../../05-kv-store/simulated-client.ts';
import { names } from '../messages.ts';
import { checkOwnWork } from '../own-work/check-own-work.ts';
import { plainElection } from '../plain-election.ts';
import { plainKeyValue } from '../plain-key-value.ts';
import { plainMembership } from '../plain-membership.ts';
import { plainReplication } from '../plain-replication.ts';
import { plainSnapshots } from '../plain-snapshots.ts';
import { lull, randomSetting, unlessBusy } from '../random-histories.ts';
import { wellFormed } from '../well-formed.ts';
import { checkCatchUp, waitFor } from './check-catch-up.ts';
import { MemberChanges } from './member-changes.ts';
import { tryReturningVoter } from './returning-voter.ts';
import { watchCommits } from './watch-commits.ts';

const plainStages: Stages = {
  election: plainElection,
  replication: plainReplication,
  keyValue: plainKeyValue,
  snapshots: plainSnapshots,
  membership: plainMembership,
};

export function tryAllStages<Slot extends keyof Stages>(
  slot: Slot,
  stage: Stages[Slot] & object,
  options: RandomOptions,
): RuleViolation | undefined {
  const stages = { ...plainStages, [slot]: checkOwnWork(slot, stage) };
  const remark = commonEvent('with-all-stages');
  try {
    const broken =
      tryRuns(stages, { ...options, seeds: Math.ceil(options.seeds / 10) }) ??
      (slot === 'replication' ? tryReturningVoter(stages, options) : undefined);
    return broken && { remark, ...broken };
  } catch (error) {
    throw error instanceof StageError ? new StageError(error.cause, { remark, ...error.report }) : error;
  }
}

function tryRuns(stages: Stages, options: RandomOptions): RuleViolation | undefined {
  const avoided = findMissingFeatures(stages.keyValue);
  const keyValue = withLockEntry(stages.keyValue);
  return trySeeds<KvShape>(options, (seed, simulate) => {
    const random = new Random(seed, 'all stages');
    const limits = { voters: names(random.pick([1, 3])), compactAfter: random.pick([4, 8, 30]), chunkSize: 400 };
    const node = wellFormed(raftNode({ ...stages, keyValue }, { ...limits, isRealCluster: true }));
    const setting = randomSetting(seed, [3, 4, 4], random.happens(0.5));
    const clientOptions = { ...setting.clientOptions, avoided };
    const [changes, checkCommits] = [new MemberChanges(), watchCommits()];
    const checkNode: typeof checkCommits = (state) => {
      changes.observe(state);
      return checkCommits(state);
    };
    const simulation = new KvSimulation(() => node, { ...setting, clientOptions, simulate, checkNode });
    const run = simulation.run(
      unlessBusy(() => {
        while (simulation.sim.now < lull) {
          changeMembers(simulation, random.pick(['add', 'add', 'remove']), random.pick(simulation.nodes));
          simulation.passes(random.between(20, 120));
        }
        checkCatchUp(simulation);
        waitFor(simulation, () => simulation.clients.every(({ waiting }) => waiting === null));
        simulation.ends();
        // The cluster is idle now, so no later write helps the new member.
        for (const name of simulation.nodes) changeMembers(simulation, 'add', name);
        simulation.passes(50);
        checkCatchUp(simulation);
      }),
    );
    return { ...run, story: (trace) => ({ ...run.story(trace), remark: changes.describe() }) };
  });
}

/** Each new leader appends a command for locks, which changes only `locks.time`. */
const withLockEntry = (keyValue: KeyValue): KeyValue => ({
  ...keyValue,
  onElected(state, world, propose) {
    keyValue.onElected(state, world, propose);
    propose({ kind: 'no-op', lock: { at: state.currentTerm, id: noSession, ask: { kind: 'session-expire' } } });
  },
});

function changeMembers({ sim, leader }: KvSimulation, change: 'add' | 'remove', node: Address): void {
  if (!leader) return;
  const { version } = membersAt(leader).members;
  sim.inject('operator', leader.me, { kind: 'ChangeMembers', change, node, version });
}
