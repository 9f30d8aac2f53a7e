/** Runs stage 03 or 04 together with working versions of the other stages, and with clients. Their scenarios use placeholders. */
import { type KeyValue, raftNode, type Stages } from '@weekend/raft';
import type { RandomOptions, RuleViolation } from '../../suite.ts';
import { tryAllStages } from './all-stages/try-all-stages.ts';
import { checkOwnWork } from './own-work/check-own-work.ts';
import { plainElection } from './plain-election.ts';
import { plainKeyValue } from './plain-key-value.ts';
import { plainReplication } from './plain-replication.ts';
import { tryHistories } from './random-histories.ts';
import { wholeNodeHint, wholeNodeMistakes } from './texts/whole-node.en.ts';
import { wellFormed } from './well-formed.ts';

/** In a real cluster, a put can have flags, and a no-op can contain members. Both must reach each node. */
const keyValue: KeyValue = {
  ...plainKeyValue,
  onRequest(state, from, { ask, ...request }, world, propose) {
    const withFlags = ask.kind === 'put' ? { ...ask, flags: 1 } : ask;
    plainKeyValue.onRequest(state, from, { ...request, ask: withFlags }, world, propose);
  },
  onElected({ me, peers }, _world, propose) {
    propose({ kind: 'no-op', members: { version: 0, voters: [me, ...peers].sort(), learners: [] } });
  },
};

export function tryWholeNodes<Slot extends 'election' | 'replication'>(
  slot: Slot,
  stage: Stages[Slot],
  options: RandomOptions,
): RuleViolation | undefined {
  const plain = { election: plainElection, replication: plainReplication, keyValue };
  const node = wellFormed(raftNode({ ...plain, [slot]: checkOwnWork(slot, stage) }));
  const broken =
    tryHistories(() => node, { ...options, seeds: Math.ceil(options.seeds / 20) }, { skipsBusyRuns: true }) ??
    tryAllStages(slot, stage, options);
  return broken?.mistake && broken.mistake.id in wholeNodeMistakes ? { ...broken, hint: wholeNodeHint } : broken;
}
