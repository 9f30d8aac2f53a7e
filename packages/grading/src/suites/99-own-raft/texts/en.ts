/** The English texts of stage 99. No text may name a field, message or timer of the reference, because the design is the student's. */
import type { StageTexts } from '../../../texts/texts.ts';
import { mistakes } from './mistakes.en.ts';
import { withSnapshotHints } from './snapshot-hints.ts';

export const en = {
  title: 'Your own Raft',
  milestones: {
    elects: {
      title: 'The nodes elect one leader per term',
      rule: 'Raft §5.1, §5.2',
      hints: [
        'What must a node remember, so that a term has at most one leader?',
        'A vote can arrive twice, or in a later term. A message of a newer term can arrive in any role.',
        'Compare your code with Figure 2: "RequestVote RPC", and the rules for all servers, for followers and for candidates.',
      ],
    },
    replicates: {
      title: 'The cluster serves clients',
      rule: 'Raft §5.3',
      hints: [
        'What must the leader know before it answers a request?',
        'Messages overtake each other, so a message or a reply can describe an older log than the one before it.',
        'Compare your code with Figure 2: the five steps of "AppendEntries RPC", and the rules for leaders.',
      ],
    },
    failover: {
      title: "Answered writes survive the leader's crash",
      rule: 'Raft §5.4',
      hints: [
        'Which nodes may become leader?',
        'Each committed entry is on a majority, so each election includes a node that has it. That node must be able to refuse its vote.',
        'Compare your vote with the last paragraph of §5.4.1, and your commit with the last rule for leaders in Figure 2.',
      ],
    },
    restarts: {
      title: 'Answered writes survive restarts',
      rule: 'Raft Figure 2, Persistent state',
      hints: [
        'What has a node promised to other nodes before its crash?',
        'After a restart, `start` gets only what you passed to `world.save`.',
        'Figure 2 lists three persistent values. Find each line that changes one of them, and check that the same handler call saves it.',
      ],
    },
    partitions: {
      title: 'The cluster survives partitions and a bad network',
      rule: 'Raft §5.1, §8',
      hints: [
        'Which messages of this run are outdated or repeated?',
        'A node can be the leader of an old term without knowing it. A node can also lead twice, and get replies to its first term in its second.',
        'Check the term of each message and each reply first. For a get that bypasses the log, read the last paragraph of §8.',
      ],
    },
    once: {
      title: 'A repeated request takes effect once',
      rule: 'Raft §8',
      hints: [
        'How does a new leader recognize a repeated request?',
        'The same request can be in the log twice, and a late copy can follow a newer request of its client.',
        'Read the third paragraph of §8. Each node must make the same decision when it applies an entry, also after a restart.',
      ],
    },
    frugal: {
      title: 'A write is fast, and needs few messages',
      rule: 'Raft §9.3',
      hints: [
        'How many messages does one write need, and which of them wait for a timer?',
        'One round trip from the leader to a majority is enough for a commit.',
        'Send a new entry at once. Send a further message only to a follower that still needs entries.',
      ],
    },
    compacts: {
      title: 'Snapshots keep the log short',
      rule: 'Raft §7',
      hints: [
        'What else did a node learn from the deleted entries, besides the values of the keys?',
        'A vote and the consistency check need the last deleted entry. A snapshot can arrive late or twice, like any other message.',
        'Figure 13 leaves out two cases. If a snapshot ends at an entry that a follower has already applied, the follower must confirm it, but not install it. And if its log has the entries that a snapshot covers, it may not have applied them yet: it must do so, or take the store of the snapshot.',
      ],
    },
  },
  mistakes: withSnapshotHints(mistakes, 'en'),
  events: {
    'own-receives': '{node} receives `{text}` from {from}',
    'own-reply': '{from} replies `{text}` to {to}',
    'own-again': '{event} again',
    'own-outdated': '{event}. {from} sent it in term {sent}, and {node} is in term {term}',
    'own-view': '{event}. Now {node} has `{view}`',
    'own-fields': '{event}. Its state changes to `{fields}`',
    'own-firings': '{event} (earlier firings left out: {count})',
    'own-clock': 'The clock of {node} jumps ahead by {ms} ms',
    'own-more': '… {count} more messages of this kind',
    'own-selection': '… of a long run, only the last event of each kind is listed',
    'own-last-view': 'At the end, {node} has `{view}`',
    'own-timers': '{event}. Its running timers: {timers}',
    'own-no-timer': '{event}. {node} has no running timer',
    'own-missing': 'The first request of {leader} that {node} does not have at the same position is {request}',
    'own-down': 'At the end, {node} is down',
  } as const,
} satisfies StageTexts;
