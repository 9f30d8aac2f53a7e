/** The milestones of stage 09, one per file, in the order in which students write the code. */
import type { Membership } from '@weekend/gossip';
import { withStepNotes } from '../../step-notes.ts';
import type { MilestoneTests } from '../../suite.ts';
import { dissemination } from './milestones/dissemination.ts';
import { eventsAndLeave } from './milestones/events-and-leave.ts';
import { indirectPing } from './milestones/indirect-ping.ts';
import { lifeguard } from './milestones/lifeguard.ts';
import { pingAndAck } from './milestones/ping-and-ack.ts';
import { precedence } from './milestones/precedence.ts';
import { randomFaults } from './milestones/random-faults.ts';
import { refutation } from './milestones/refutation.ts';
import { roundRobin } from './milestones/round-robin.ts';
import { declaresDead, probes, queuesUpdates, relays, storesUpdates } from './milestones/step-notes.ts';
import type { en } from './texts/en.ts';

export const tests: MilestoneTests<Membership, typeof en> = {
  'ping-and-ack': withStepNotes(pingAndAck, probes),
  'indirect-ping': withStepNotes(indirectPing, relays),
  'round-robin': roundRobin,
  precedence: withStepNotes(precedence, storesUpdates),
  refutation: withStepNotes(refutation, declaresDead),
  dissemination: withStepNotes(dissemination, queuesUpdates),
  'events-and-leave': eventsAndLeave,
  'random-faults': randomFaults,
  lifeguard,
};
