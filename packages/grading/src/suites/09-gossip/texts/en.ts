/**
 * All texts of stage 09 in English. This file defines the ids of its milestones and mistakes, and the values in the text of
 * each mistake.
 */
import type { StageTexts } from '../../../texts/texts.ts';
import { events } from './events.en.ts';
import { probeMistakes } from './probes.en.ts';
import { updateMistakes } from './updates.en.ts';

export const en = {
  title: 'Gossip membership',
  milestones: {
    'ping-and-ack': {
      title: 'A member that does not acknowledge a ping is a suspect',
      rule: 'SWIM §3.1',
      hints: [
        'When the next period begins, how does the member know whether the previous target has replied?',
        '`state.probe` remembers the ping until its ack arrives. A late ack of an earlier ping has another number, and must not count.',
        'Reply to every ping. Clear `state.probe` in `onAck` only if the numbers are equal. In `onProbe`, first suspect the target of a remaining probe if it is alive, and clear the probe. Then ping a live member with a new number.',
      ],
    },
    'indirect-ping': {
      title: 'Before a member suspects a silent member, up to three others ping it too',
      rule: 'SWIM §3.1',
      hints: [
        'Perhaps only the path between two members is broken. Which members could try another path?',
        'The helper sends its own ping. What must it store to send the ack to the right member, with the right number?',
        'If the probe is still open, ask up to three different live members, but not the target. A helper pings with a new number, and stores it in `state.relays` with the requester and the requester’s number. It forwards the ack with the requester’s number.',
      ],
    },
    'round-robin': {
      title: 'Every member is probed in turn, in random order',
      rule: 'SWIM §4.3',
      hints: [
        'With a random target in each period, some members wait very long for a probe. How can you use a random order without leaving out a member?',
        'Store the members that were not probed yet in this round in `state.probeOrder`. What happens when the list is empty?',
        'In each period, remove the members that are no longer live from `state.probeOrder`. If it is then empty, fill it with all live members. Take a random member out of it as the target.',
      ],
    },
    precedence: {
      title: 'Members agree on a status, in whatever order the updates arrive',
      rule: 'SWIM §4.2, with memberlist’s rule for dead members',
      hints: [
        'Two messages contradict each other. The network can deliver them in any order, so how does the receiver know which one is newer?',
        'Only the member itself raises its incarnation. Within one incarnation, in which order can the reports about this member be made?',
        'Accept an update with a higher incarnation. With the same incarnation, accept it only if `statuses.indexOf` is higher for its `kind` than for your `status`. The order is `alive`, `suspect`, `dead`, `left`. Accept an update about an unknown member too.',
      ],
    },
    refutation: {
      title: 'A live suspect prepares a refutation, and a silent suspect is listed as dead',
      rule: 'SWIM §4.2',
      hints: [
        'A member receives an update that it is a suspect. Which incarnation overrides this accusation everywhere?',
        'A refutation must win against the accusation by the rule of step 4. A suspect’s timer can still fire after the suspect has refuted.',
        'Start the timer for each suspicion that you accept, also for your own failed probe. When it fires, report `dead` only if the member is still a suspect. If a winning update says that you are not alive, stay alive, with its incarnation plus 1.',
      ],
    },
    dissemination: {
      title: 'A member spreads news on its pings and acks',
      rule: 'SWIM §4.1',
      hints: [
        'Go through the cases of step 6. Which of the updates changes the list of n2?',
        'If each member forwarded everything that it receives, when would an update stop travelling? And when has one member sent it often enough?',
        'Queue each update that you store, and your own refutation. It replaces the queued update about the same member. Return at most `limit` updates, those with the lowest `sent`. Add 1 to their `sent`, and remove those that reach `retransmitLimit`.',
      ],
    },
    'events-and-leave': {
      title: 'An event counts only once, and a member that leaves is not listed as dead',
      rule: 'Serf, user events and graceful leave',
      hints: [
        'The same event arrives from several members. Which fields distinguish it from another event?',
        'Two members can send events with the same `time`, and one member can send the same text again later.',
        'Store and queue an event unless a stored one has the same `time`, `name` and `payload`. In `onLeave`, set your own status to `left` and queue this update. After that, refute nothing.',
      ],
    },
    'random-faults': {
      title: 'In the random runs, all members agree again after the faults',
      rule: 'SWIM §4; push/pull as in memberlist',
      hints: [
        'Find a member A that lists a member B with the wrong status. What was the last update about B that A received?',
        'After a long partition, each side considers the other dead. Does a member refute this too?',
        'Refute every winning update that says that you are not alive, also `dead`, unless you have left. Take the incarnation of that update and add 1, because your own can be lower after a restart.',
      ],
    },
    lifeguard: {
      title: 'Optional: Lifeguard',
      rule: 'Lifeguard §IV',
      hints: [
        'If several probes in a row fail, which is more likely to have a problem: all the others, or this member?',
        'A member with failed probes should wait longer. A suspect with several different accusers needs less time. A suspect can refute only what it has heard.',
        'Change the health score by 1 after a failed probe or a refutation, and by -1 after a successful probe. Set `suspectedAt` for a new suspect. For its second and third accuser, extend `accusers`, set the timer again and forward the update. Put the suspicion into each message to the suspect, within `limit`.',
      ],
    },
  },

  mistakes: {
    ...probeMistakes,
    ...updateMistakes,
  },
  events,
} satisfies StageTexts;
