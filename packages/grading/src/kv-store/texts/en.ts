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
        'In a put, set `modifyIndex` and `changedAt` to `index`, and take `flags` from the write. Keep the `createIndex` of a key that exists. Reply to a get with the pair’s `modifyIndex`, or with `changedAt` if the key is missing.',
      ],
    },
    'lists-and-deletes': {
      title: 'A list is sorted by key, and its `index` field never decreases',
      rule: 'Consul KV: lists and deletes',
      hints: [
        'A client that watches a prefix remembers the largest index it has seen. What does the client see when the newest key is deleted?',
        'Read the comments in `kv-state.ts`. Which field of the state machine remembers deletions?',
        'For each key that a write really deletes, store the key and `index` in `state.kv.machine.graves`. Reply to a list with the highest index among the pairs and the deleted keys that have the prefix.',
      ],
    },
    'compare-and-set': {
      title: 'A write with `cas` changes a key only at the expected index',
      rule: 'Consul KV: check-and-set',
      hints: [
        '`cas` must equal the `modifyIndex` of the key. What does your condition compare? How does it treat a `cas` of 0, a missing key and an empty value?',
        'Other writes can be applied between the request and its entry. When do you check the condition?',
        'Check `cas` in `apply`, before any change, and whenever it is not `undefined`. For a put, compare it with the key’s `modifyIndex`, or with 0 if the key is missing. If they differ, only reply with `done: false`.',
      ],
    },
    'answered-when-applied': {
      title: 'The leader replies to a write after it has applied it',
      rule: 'Raft §5.3',
      hints: [
        'An entry that is not committed can still be lost. In which handler does your code reply to a write?',
        '`propose` returns the index of the entry. How does `apply` find the client that waits for this index?',
        'In `onRequest`, reply only if `propose` returned `null`; otherwise, add the client to `state.kv.writes`. At the end of `apply`, call `replyToWriter` for puts and deletes, and send the `Reply` there with `writer.id`.',
      ],
    },
    'exactly-once': {
      title: 'A repeated write is executed once and gets the same reply',
      rule: 'Raft §8; dissertation §6.3',
      hints: [
        'Find the write that was executed twice, or never. What had the state machine stored for its `session` and `seq`, and which handler stored it?',
        'The next leader must recognise the repeated write too. In which part of `state.kv` do all nodes have the same data?',
        'In `apply`, look up the session before you change the store. If `id.seq` is at most `latest.seq`, reply with `latest.answer` and return. After each other write with a session, store its `seq` and `answer` in `sessions`.',
      ],
    },
    'same-state-machine': {
      title: 'Nodes that applied the same entries have the same data',
      rule: 'Raft §2: replicated state machines',
      hints: [
        'The state machine may depend only on the log. What else does your `apply` read?',
        'Clocks, random numbers and roles differ between nodes. Does one of them decide what is in `state.kv.machine`?',
        'Change `state.kv.machine` only in `apply`, and only with values of `entry` and `index`. Change it on every node, also if no client waits there.',
      ],
    },
    'leadership-lost': {
      title: 'A leader that steps down replies to the waiting clients',
      rule: 'Raft §5.3, §8',
      hints: [
        'Which clients still wait when `onDeposed` is called? What do you know about their requests?',
        'The next leader may have the entry of a waiting write, or not. Can this node know? Does a read change the store in either case?',
        'In `onDeposed`, reply `unknown` to each item of `state.kv.writes`, and `not-leader` to each item of `state.kv.reads`. Then set both lists to `[]`.',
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
        'Only the leader answers, after a majority has confirmed it. Does each read wait for a no-op that was proposed after the read arrived?',
        'Follow one read: where do you store it, and which event causes its reply? Does `apply` return early for a no-op?',
        'Answer a get that is not stale only in `apply`, at its `readIndex`. Refuse it if `propose` returns `null`, and in `onDeposed`. If you use the rounds of step 11, count each node once, and only for this `term` and `round`.',
      ],
    },
    'new-leader-reads': {
      title: 'A leader never answers a read with outdated data',
      rule: 'Raft §8',
      hints: [
        'A replaced leader cannot commit any new entry. So what does a leader know when it applies an entry that it proposed after the read arrived?',
        'The `commitIndex` of a new leader can be too low. What increases it if no client writes?',
        'Propose a no-op in `onElected`, and for each get that is not stale. Store the read with this index as `readIndex`, or reply `not-leader` if it is `null`. In `apply`, reply to the read whose `readIndex` is `index`, and remove it.',
      ],
    },
    'default-reads': {
      title: 'A default read needs a confirmation unless the leader has a valid lease',
      rule: 'Dissertation §6.4.1',
      hints: [
        'Only a leader has a lease, and only while no other leader can be elected (dissertation §6.4.1). Do you check both?',
        'The lease starts when the leader asks for confirmation, not when the replies arrive. Where do you store this time?',
        'Store `world.now` when you first send a round. When a majority confirms it, let the lease end `electionTimeout.min` after that time. Use the lease only on the leader, and clear it in `onDeposed`.',
      ],
    },
    'stale-read-story': {
      title: 'While there are two leaders, consistent reads are still correct',
      rule: 'Consul: consistency modes `default` and `consistent`',
      hints: [
        'An old leader may answer only default reads, and only until its lease ends. Which reads use the lease in your code?',
        'Which messages does a leader need before it answers a consistent read?',
        "Use the lease only if `mode` is `'default'`. Let each `'consistent'` read wait for a no-op or a round that begins after the read has arrived.",
      ],
    },
    histories: {
      title: 'Under any faults, clients see one consistent store',
      rule: 'Raft §8: linearizable semantics',
      hints: [
        'The events list the requests that contradict each other. Which reply contains an old value, or one that was never written?',
        'Replay the seed and follow this key on the node that replied. Which entry changed it?',
        'Reply to writes and to reads that are not stale only from `apply`. Check the session before you change the store. In `onDeposed`, empty both lists, and reply `unknown` to each write.',
      ],
    },
    'five-nodes': {
      title: 'Five nodes serve their clients as long as three of them work',
      rule: 'Raft §2, §8',
      hints: [
        'Three nodes are down. Which requests can the other two still answer?',
        'What happens to the waiting clients when the three nodes are back?',
        'Give each request a reply: `not-leader` if `propose` returns `null`, the result in `apply`, or a reply in `onDeposed`. Propose a no-op in `onElected`.',
      ],
    },
    transactions: {
      title: 'Optional: a node executes every write of a transaction',
      rule: 'The writes of a transaction share one entry',
      hints: [
        'A transaction is one entry with several writes. How often does the node call `apply` for this entry?',
        'Print `index` and `id` in `apply`. Which of your conditions skips the second write?',
        'Remove the condition in `apply` that skips a call whose `index` it has seen before. The node never applies an entry twice.',
      ],
    },
  },
  mistakes: { ...store, ...clients, ...leaders },
  events,
} satisfies StageTexts;
