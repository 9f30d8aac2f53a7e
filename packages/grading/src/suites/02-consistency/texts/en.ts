/** All texts of stage 02 in English. `mistakes.en.ts` defines the ids of its mistakes and the values in their texts. */
import type { StageTexts } from '../../../texts/texts.ts';
import { events } from './events.en.ts';
import { mistakes } from './mistakes.en.ts';

export const en = {
  title: 'Consistency models',
  milestones: {
    'newest-version': {
      title: 'A replica serves reads and writes, and `newest` picks a winner',
      rule: 'Each replica replies from its own copy, and the last write wins',
      hints: [
        'Two replicas write in the same millisecond, and each later receives the version of the other. Do both keep the same one?',
        'The winner must not depend on the order of the arguments, so equal times need a second criterion. And a new write must win against the stored version, whatever the clock shows.',
        'In `newest`, compare `time` first, and `writer` only if the times are equal. In `onEventualPut`, use the larger of `world.now` and the stored `time` plus 1. Reply to each get and put once.',
      ],
    },
    'gossip-converges': {
      title: 'All copies become equal, even if messages are lost, repeated or reordered',
      rule: 'Eventual consistency: when there are no more writes, all copies become equal',
      hints: [
        'Choose one version in the events. Which replica wrote it, and how does it reach the others if a message is lost?',
        'A lost message does no harm if the next one contains the same data again. An old message does no harm if the receiver keeps the newer version.',
        'In `onGossipTimer`, send all of `state.entries` to every peer. In `onGossip`, store the received version if the key is new, and otherwise the result of `newest`. Do this also if the `value` is `null`.',
      ],
    },
    'vector-clocks': {
      title: 'Vector clocks are compared and merged',
      rule: 'Fidge (1988), Mattern (1989). A replica that is missing in a clock counts as 0',
      hints: [
        'What does a clock say about a replica that it does not contain?',
        'A missing replica counts as 0. One clock is before another if it is nowhere larger, and somewhere smaller.',
        "Loop over the replicas of both clocks, with 0 for a missing one. If only `a` has a larger entry, return `'after'`; if only `b` has one, `'before'`; if both have one, `'concurrent'`; otherwise `'equal'`. To merge, put each maximum into a new object.",
      ],
    },
    'causal-delivery': {
      title: 'No replica shows an effect before its cause',
      rule: 'Causal delivery: an update waits for everything that its writer had seen',
      hints: [
        'Compare the clock of the update with `state.applied`. Which writes are missing on this replica?',
        'The writer’s entry in the clock counts the update itself. All other writes that the clock counts are its causes, and must be applied first.',
        'Apply an update only if its writer’s entry is exactly 1 above yours in `state.applied`, and no other entry is above yours. Then keep the `newest` version, raise the writer’s entry in `state.applied`, and check `state.early` again. Drop an update that you have applied already, and keep all others in `state.early`.',
      ],
    },
    'session-guarantees': {
      title: 'A client that switches to another replica never goes back to older data',
      rule: 'Terry et al. (1994): the four session guarantees',
      hints: [
        'The client knows more than the replica that it asks now. What should happen to its request, and when does it continue?',
        '`after` carries the client’s knowledge from one replica to the next. So a replica serves the client only when it knows at least as much, and then reports what it knows.',
        'Keep a request in `state.waiting` while its `after` has an entry above `state.applied`. Check this list after each applied update. Reply with a copy of `state.applied` as the new `after`.',
      ],
    },
    'one-order': {
      title: 'All replicas apply all writes in one order',
      rule: 'Sequential consistency (Lamport, 1979)',
      hints: [
        'Write 2 arrives before write 1. What does the replica do with it, and which value does it return until then?',
        'The numbers define the order, so a gap stops a replica until the missing write arrives. Each write must get only one number, even if its `Forward` arrives twice.',
        'On the sequencer, ignore a `Forward` whose `client` and `id` already have a number. Otherwise, send the write with the next number to all replicas, including this one. Apply a write only if its number is the next one, and keep later ones until then. The client’s replica replies when it applies the write.',
      ],
    },
    'local-reads': {
      title: 'A read returns at once, and its value can be outdated',
      rule: 'Sequential consistency: the order of the operations can differ from real time',
      hints: [
        'A replica without any connection can still reply to a read. Which value does it return?',
        'The replica’s own copy is the result of the first writes in the common order. Later writes may be missing. That is allowed if each client stays at one replica, which applies a write before it replies to it.',
        'In `onSequentialGet`, reply at once with the value that this replica has applied, or with `null`. Send no other message.',
      ],
    },
    'through-the-primary': {
      title: 'No confirmed write is lost when the primary or the backup dies',
      rule: 'Linearizability requires that a write that was confirmed or read survives a failure',
      hints: [
        'Suppose that the primary dies right after each of its steps. What has a client seen by then that the backup does not know?',
        'A client may see a write only when each possible survivor has it. The number of a write shows a gap or a copy, and the number of a view shows an outdated message.',
        'On the backup, apply the writes in the order of their numbers, and confirm the last applied one. On the primary, apply a write and reply only after this confirmation, in the same order. Ignore messages of another view. When the primary is alone, complete all waiting writes, and each new one at once.',
      ],
    },
    'strongest-model': {
      title: 'Find the strongest model that allows a history',
      rule: 'Step 7: the definitions of the four models',
      hints: [
        'Draw the history with one line for each process. Is there one order of all operations that explains every read?',
        'Each of the first three models requires a valid order of operations; `causal` requires one per process. The models differ in two points: which operations this order contains, and which pairs of operations must keep their order.',
        'Write one search that takes a list of operations and a function "must come before". Call it for the three models, the strongest first. For `causal`, call it once per process, and include indirect causes.',
      ],
    },
    'is-linearizable': {
      title: 'Your checker decides whether a history is linearizable',
      rule: 'Herlihy and Wing (1990): each operation takes effect between its call and its completion',
      hints: [
        'Which operations could take effect first? What is left to check after you have chosen one?',
        'An operation can be next if no remaining operation ended before it began. Try each such operation whose result fits the register, and go back if it leads to no solution.',
        'Search for an order, one operation at a time, and undo each choice that fails. Leave out failed operations. Let an `info` operation take effect at any time after its call, or never. Remember each pair of "operations done" and "value" that led to no solution, and skip it the next time.',
      ],
    },
  },
  mistakes,
  events,
} satisfies StageTexts;
