/**
 * All texts of stage 09 in English. This file defines the ids of its milestones and mistakes, and the values in the text of
 * each mistake.
 */
import type { StageTexts } from '../../texts/texts.ts';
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
        'A ping and its ack have the same sequence number. Where does your code compare the two numbers?',
        'When the next period begins, how does the member know whether the target of the previous period has replied?',
        'An ack from the previous period can arrive in the current period. Compare its number with the number of the current probe.',
      ],
    },
    'indirect-ping': {
      title: 'Before a member suspects a silent member, three other members ping it too',
      rule: 'SWIM §3.1',
      hints: [
        'Perhaps only the path between two members is broken. Which members could try another path?',
        'The helper sends its own ping. What must it store to send the ack to the right member, with the right number?',
        'Give the helper’s ping a new sequence number, and store it in `state.relays` with the requester and the requester’s number. Forward the ack with the requester’s number.',
      ],
    },
    'round-robin': {
      title: 'Every member is probed in turn, in random order',
      rule: 'SWIM §4.3',
      hints: [
        'With a random target in each period, some members wait very long for a probe. How can you use a random order without leaving out a member?',
        'Store the members that were not probed yet in this round in `state.probeOrder`. What happens when the list is empty?',
        'A new round begins with a new random order, and each member uses a different one. Dead members need no probe.',
      ],
    },
    precedence: {
      title: 'The higher incarnation counts. If both are equal: alive < suspect < dead < left',
      rule: 'SWIM §4.2',
      hints: [
        'Two messages contradict each other. The network can deliver them in any order, so how does the receiver know which one is newer?',
        'First compare the incarnations. When does the status matter?',
        'Accept an update with a higher incarnation. With the same incarnation, accept it only if its status comes later in `statuses`. Always accept an update about an unknown member.',
      ],
    },
    refutation: {
      title: 'A suspect that is alive refutes the suspicion, and a silent suspect is listed as dead',
      rule: 'SWIM §4.2',
      hints: [
        'A member receives an update that it is a suspect. Which incarnation overrides this accusation everywhere?',
        'Each suspect has its own timer, `suspicion NAME`. Which update starts it, and which one stops it?',
        'Start the timer only for a suspicion that you accept, and clear it when you accept another status. Refute an accusation against yourself with `alive` and an incarnation above the accusation’s.',
      ],
    },
    dissemination: {
      title: 'Each update is sent about log n times, together with other messages',
      rule: 'SWIM §4.1',
      hints: [
        'Each message has room for a few updates. Which updates should be sent first?',
        'Count in `state.outgoing` how often each update was sent. When has it been sent often enough?',
        'Queue only the updates that you accept. Select those with the lowest `sent` first, add 1 to each, and remove an update when it reaches `retransmitLimit`.',
      ],
    },
    'events-and-leave': {
      title: 'Each event is handled only once, and a member that leaves is not listed as dead',
      rule: 'Serf, user events and graceful leave',
      hints: [
        'The same event arrives from several members. Which fields distinguish it from another event?',
        'Two members can send events with the same `time`, and one member can send the same text again later.',
        'Treat an event as known only if `time`, `name` and `payload` are all equal. In `onLeave`, set your own status to `left` and queue this update. After that, refute nothing.',
      ],
    },
    'random-faults': {
      title: 'When the faults are over, all members agree again',
      rule: 'SWIM §4; push/pull as in memberlist',
      hints: [
        'Find a member A that lists a member B with the wrong status. What was the last update about B that A received?',
        'After a long partition, each side considers the other dead. Does a member refute this too?',
        'Refute `dead` as well as `suspect`. Take the incarnation of the accusation and add 1, because your own can be lower after a restart.',
      ],
    },
    lifeguard: {
      title: 'Optional: Lifeguard',
      rule: 'Lifeguard §IV',
      hints: [
        'If several probes in a row fail, which is more likely to have a problem: all the others, or this member?',
        '`changeHealthScore` makes this member wait longer. Which events raise the score, and which one lowers it?',
        '`remainingSuspicion` returns less time when more members accuse. Do you restart the timer when a new accuser appears?',
      ],
    },
  },

  mistakes: {
    ...probeMistakes,
    ...updateMistakes,
  },
  events,
} satisfies StageTexts;
