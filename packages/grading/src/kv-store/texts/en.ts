/**
 * All texts of stage 05 in English. This file defines the ids of its milestones and mistakes, and the values in the text of
 * each mistake.
 */
import type { StageTexts } from '../../texts/texts.ts';
import { clients } from './clients.en.ts';
import { events } from './events.en.ts';
import { leaders } from './leaders.en.ts';
import { store } from './store.en.ts';

export const en = {
  title: 'Key-value store',
  milestones: {
    indexes: {
      title: 'A written key is found, with the correct indexes',
      rule: 'Consul KV: CreateIndex, ModifyIndex and Flags',
      hints: [
        'Besides its key, a pair has a value, `flags`, `createIndex` and `modifyIndex`. Where does each of them come from?',
        'Which index changes when a key is written again? What if the key was deleted in between?',
        'Compare the pair before and after `apply` with the index that `apply` received. Which of the two indexes of the pair is wrong?',
      ],
    },
    'lists-and-deletes': {
      title: 'A list is sorted by key, and its `index` field never decreases',
      rule: 'Consul KV: lists and deletes',
      hints: [
        'A client that watches a prefix remembers the largest index it has seen. What does the client see when the newest key is deleted?',
        'Read the comments in `kv-state.ts`. Which field of the state machine remembers deletions?',
        'Compare the index of the same list before and after the delete. From which fields did you compute it?',
      ],
    },
    'compare-and-set': {
      title: 'A write with `cas` changes a key only at the expected index',
      rule: 'Consul KV: check-and-set',
      hints: [
        '`cas` must equal the `modifyIndex` of the key. What does your condition compare? How does it treat a `cas` of 0, a missing key and an empty value?',
        'Other writes can be applied between the request and its entry. When do you check the condition?',
        'Compare `state.kv.machine` before and after a refused write. What changed?',
      ],
    },
    'answered-when-applied': {
      title: 'The leader replies to a write after it has applied it',
      rule: 'Raft §5.3',
      hints: [
        'Read the first two paragraphs of §5.3. When does the leader return a result to the client?',
        '`propose` returns the index of the entry. How does `apply` find the client that waits for this index?',
        'Compare the time of your reply with the time when `apply` was called for this entry. What do nodes reply if they are not the leader?',
      ],
    },
    'exactly-once': {
      title: 'A repeated write is executed once and gets the same reply',
      rule: 'Raft §8; dissertation §6.3',
      hints: [
        'Find the write that was executed twice, or never. What had the state machine stored for its `session` and `seq`, and which handler stored it?',
        'The next leader must recognise the repeated write too. In which part of `state.kv` do all nodes have the same data?',
        'Find both copies of the write in the events, with session and number. What did the state machine know about this session when it applied the second copy?',
      ],
    },
    'same-state-machine': {
      title: 'Nodes that applied the same entries have the same data',
      rule: 'Raft §2: replicated state machines',
      hints: [
        'The state machine may depend only on the log. What else does your `apply` read?',
        'Clocks, random numbers and roles differ between nodes. Does one of them decide what is in `state.kv.machine`?',
        'Compare `state.kv.machine` of the two nodes field by field. How did you compute the first value that differs?',
      ],
    },
    'leadership-lost': {
      title: 'A leader that steps down replies to the waiting clients',
      rule: 'Raft §5.3, §8',
      hints: [
        'Which clients still wait when `onDeposed` is called? What do you know about their requests?',
        'After an election, another entry can be at the same index. What identifies an entry besides its index?',
        'Compare the entry that you proposed with the one that was applied at this index. Do their terms match?',
      ],
    },
    'stale-reads': {
      title: 'Any node answers a stale read immediately',
      rule: 'Consul: consistency mode `stale`',
      hints: [
        'A stale read returns the node’s own copy. A key arrives there in two parts: `onRequest` proposes the write, and `apply` stores it.',
        '`apply` runs on every node, and `readKey` looks for the key in `state.kv.machine.pairs`. Does your code store the key there?',
        'In `onRequest`, call `propose` with `write: ask`. In `apply`, pass `pairs` and a pair with `write.key` and `write.value` to `sorted.put`. Leave `readKey` unchanged.',
      ],
    },
    'confirmed-reads': {
      title: 'A consistent read waits until a majority confirms the leader',
      rule: 'Raft §8; dissertation §6.4',
      hints: [
        'Only the leader answers, after a majority has confirmed it. Does each read wait for a no-op, or a round, that began after the read arrived?',
        'Follow one read: where do you store it, and which event causes its reply? Does `apply` return early for a no-op?',
        'The leader stored an index with the read. Had it applied this index before it replied? If you use rounds, count the nodes that confirmed this round in this term, including the leader.',
      ],
    },
    'new-leader-reads': {
      title: 'A new leader answers reads only when it knows what is committed',
      rule: 'Raft §8',
      hints: [
        'A new leader must commit and apply an entry of its own term before it answers a read (§8). Does every kind of read wait for this entry?',
        'The `commitIndex` of a new leader can be too low. What increases it if no client writes?',
        'When the read was answered: which term did the entry at `commitIndex` have, and which term was the leader in?',
      ],
    },
    'default-reads': {
      title: 'A default read needs a confirmation unless the leader has a valid lease',
      rule: 'Dissertation §6.4.1',
      hints: [
        'Only a leader has a lease, and only while no other leader can be elected (dissertation §6.4.1). Do you check both?',
        'The lease starts when the leader asks for confirmation, not when the replies arrive. Where do you store this time?',
        'Draw a time line: request for confirmation sent, majority replied, lease ends, earliest next leader. Does the lease end before another leader can be elected?',
      ],
    },
    'stale-read-story': {
      title: 'While there are two leaders, consistent reads are still correct',
      rule: 'Consul: consistency modes `default` and `consistent`',
      hints: [
        'An old leader may answer only default reads, and only until its lease ends. Which reads use the lease in your code?',
        'Which messages does a leader need before it answers a consistent read?',
        'Compare both leaders at the time of the read: their terms, and what each of them has committed.',
      ],
    },
    histories: {
      title: 'Under any faults, clients see one consistent store',
      rule: 'Raft §8: linearizable semantics',
      hints: [
        'The events list the requests that contradict each other. Which reply contains an old value, or one that was never written?',
        'Replay the seed and follow this key on the node that replied. Which entry changed it?',
        'Draw each request as a line from its call to its reply. In which order could they have been executed? Which reply does not fit?',
      ],
    },
    'five-nodes': {
      title: 'Five nodes serve their clients as long as three of them work',
      rule: 'Raft §2, §8',
      hints: [
        'Three nodes are down. Which requests can the other two still answer?',
        'What happens to the waiting clients when the three nodes are back?',
        'Compare the highest `commitIndex` when three nodes stop and when they restart. Which node committed entries in between?',
      ],
    },
    transactions: {
      title: 'Optional: a node executes every write of a transaction',
      rule: 'The writes of a transaction share one entry',
      hints: [
        'A transaction is one entry with several writes. How often does the node call `apply` for this entry?',
        'Print `index` and `id` in `apply`. Which of your conditions skips the second write?',
        'The node never applies an entry twice. So `apply` does not have to compare `index` with an earlier index.',
      ],
    },
  },
  mistakes: { ...store, ...clients, ...leaders },
  events,
} satisfies StageTexts;
