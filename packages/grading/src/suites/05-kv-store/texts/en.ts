/**
 * All texts of stage 05 in English. This file defines the ids of its milestones and mistakes, and the values in the text of
 * each mistake.
 */

import type { StageTexts } from '../../../texts/texts.ts';
import { raftMistakes } from '../../raft/texts/en.ts';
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
        '`createIndex` stays the same as long as the key exists. `modifyIndex` follows each put, and `changedAt` follows each change to any key.',
        'In a put, set `modifyIndex` to `index`, and take `flags` from the write. Keep the `createIndex` of a key that exists, and use `index` for a new key. Set `changedAt` to `index` in each put, and in each delete that removes a key. Reply to a get with the pair’s `modifyIndex`, or with `changedAt` if the key is missing.',
      ],
    },
    'lists-and-deletes': {
      title: 'A list is sorted by key, and its `index` field never decreases',
      rule: 'Consul KV: lists and deletes',
      hints: [
        'A client that watches a prefix remembers the largest index it has seen. What does the client see when the newest key is deleted?',
        'A deleted key has no pair that could show the index of the deletion. So the state machine keeps a tombstone for it, in `graves`.',
        'For each key that a delete or a delete-tree really removes, store the key and `index` in `state.kv.machine.graves`, and set `changedAt`. Reply to a list with the highest index among the pairs and the tombstones that have the prefix. If there are none, reply with `changedAt`.',
      ],
    },
    'compare-and-set': {
      title: 'A write with `cas` changes a key only at the expected index',
      rule: 'Consul KV: check-and-set',
      hints: [
        'Two clients send a write with the same `cas`. At which moment can a node decide which of them succeeds?',
        'Other writes can be applied between a request and its entry. So the decision belongs in `apply`, where all nodes make it in the same way. A `cas` of 0 is a condition too.',
        'Check `cas` in `apply`, after the check for a retry, and whenever it is not `undefined`. Compare it with the key’s `modifyIndex`, or with 0 if the key is missing. If they differ, change no key, and answer `done: false`. Reply with this answer and store it in the session, like any other answer.',
      ],
    },
    'answered-when-applied': {
      title: 'A write gets its reply when its entry is applied',
      rule: 'Raft §5.3',
      hints: [
        'Go through the cases of step 2. From which moment on can Anna’s entry no longer be lost?',
        'Which handler runs only for committed entries? Several clients can wait at once. Which value of a waiting client names its entry?',
        'In `onRequest`, reply `not-leader` if `propose` returned `null`. Otherwise, only add the client to `state.kv.writes`. Call `replyToWriter` in `apply`, after the put or the delete. It replies only to the client whose `item.index` equals `index`.',
      ],
    },
    'exactly-once': {
      title: 'A repeated write is executed once and gets the same reply',
      rule: 'Raft §8; dissertation §6.3',
      hints: [
        'Find the write that was executed twice, or never. What had the state machine stored for its `session` and `seq`, and which handler stored it?',
        'A client sends one write at a time and numbers them in order, so its last applied `seq` shows which writes are retries. The next leader needs this number too, so it belongs in the state machine.',
        'In `apply`, look up the session before you change the store. If `id.seq` is at most `latest.seq`, reply with `latest.answer` and return. After each other write with a session, store its `seq` and `answer` in `sessions`.',
      ],
    },
    'same-state-machine': {
      title: 'In the tests, the same entries give the same data',
      rule: 'Raft §2: replicated state machines',
      hints: [
        'The two nodes applied the same entries. What else does your `apply` read?',
        'The state machine may depend only on the log. Clocks, random numbers, roles and waiting clients differ between nodes.',
        'Change `state.kv.machine` only in `apply`. Use only `entry`, `index` and the data that is already in `state.kv.machine`. Change it on every node, also if no client waits there.',
      ],
    },
    'leadership-lost': {
      title: 'A leader that steps down replies to the waiting clients',
      rule: 'Raft §5.3, §8',
      hints: [
        'Which clients still wait when `onDeposed` is called? What do you know about their requests?',
        'The next leader may have the entry of a waiting write, or not, and this node cannot know. A read changes the store in neither case.',
        'In `onDeposed`, reply `unknown` to each item of `state.kv.writes`, and `not-leader` to each item of `state.kv.reads`. Then set both lists to `[]`.',
      ],
    },
    'stale-reads': {
      title: 'Any node answers a stale read immediately',
      rule: 'Consul: consistency mode `stale`',
      hints: [
        'A client has sent a put. Through which two handlers does the key reach the store?',
        '`onRequest` only proposes the write. `apply` stores it, on every node. `readKey` then looks for the key in `state.kv.machine.pairs`.',
        'In `onRequest`, call `propose` with `write: ask`. In `apply`, store each put: pass `pairs` and a pair with `write.key` and `write.value` to `sorted.put`. `readKey` needs no change in step 1.',
      ],
    },
    'confirmed-reads': {
      title: 'In the tests, a consistent read waits for a majority',
      rule: 'Raft §8; dissertation §6.4',
      hints: [
        'Follow one consistent read through your handlers. Where do you store it, and which event causes its reply?',
        'A majority must confirm a message that the leader sent after the read arrived. The commit of a no-op shows this, if the leader proposed the no-op after the read arrived.',
        'Answer a get that is not stale in `apply`, at its `readIndex`. Refuse it if `propose` returns `null`, and in `onDeposed`. With the rounds of step 11, answer it when a majority has confirmed a round that began after it arrived. Count each node once, and only for this `term` and `round`.',
      ],
    },
    'new-leader-reads': {
      title: 'Consistent reads stay up to date in the tested changes of leader',
      rule: 'Raft §8',
      hints: [
        'A node has the role `leader`. In which two situations can its store still be missing a successful write?',
        'A leader may have been replaced, or it may be new and not know what is committed. Both doubts end when it applies an entry that it proposed after the read arrived.',
        'Propose a no-op in `onElected`, and for each get that is not stale. Store the read with this index as `readIndex`, or reply `not-leader` if it is `null`. In `apply`, reply to the read whose `readIndex` is `index`, and remove it.',
      ],
    },
    'default-reads': {
      title: 'A default read needs a confirmation unless the leader has a valid lease',
      rule: 'Dissertation §6.4.1',
      hints: [
        'When does your leader answer a default read without a round? How old can its last confirmation be then?',
        'A confirmation can be delayed. So the lease starts when the leader asks, not when the replies arrive. And a new leader’s store can be incomplete even with a lease.',
        'Store `world.now` when you first send a round. When a majority confirms it, let the lease end `electionTimeout.min` after the stored time. Use the lease only for default reads, on a leader that has applied an entry of its own term. Clear it in `onDeposed`.',
      ],
    },
    'stale-read-story': {
      title: 'In a run with two leaders, consistent reads are still correct',
      rule: 'Consul: consistency modes `default` and `consistent`',
      hints: [
        'Which reads use the lease in your code, and which messages does a consistent read wait for?',
        'A lease relies on earlier messages and on a clock. A consistent read needs the confirmation of a message that was sent after the read arrived.',
        "Use the lease only if `mode` is `'default'`. Let each `'consistent'` read wait for a no-op or a round that begins after the read has arrived.",
      ],
    },
    histories: {
      title: 'In the random runs, clients see one consistent store',
      rule: 'Raft §8: linearizable semantics',
      hints: [
        'The events list the requests that contradict each other. Which reply contains an old value, or one that was never written?',
        'Three causes are common: a reply before the commit, a retry that was executed again, and a read on a replaced leader. Replay the seed, and follow the key on the node that replied.',
        'Send the result of a write only from `apply`. Let each consistent read wait for a new no-op or round. Check the session before you change the store. In `onDeposed`, reply `unknown` to each write, and empty both lists.',
      ],
    },
    'five-nodes': {
      title: 'Five nodes serve their clients while three of them can communicate',
      rule: 'Raft §2, §8',
      hints: [
        'Which requests can be answered while three nodes are down? What happens to the waiting clients when these nodes are back?',
        'Without a majority, writes and consistent reads get no result. Each of them must still get a reply later, so that its client can continue.',
        'Give each request a reply: `not-leader` if `propose` returns `null`, the result in `apply`, or a reply in `onDeposed`. Propose a no-op in `onElected`.',
      ],
    },
    transactions: {
      title: 'Optional: a node executes every write of a transaction',
      rule: 'The writes of a transaction share one entry',
      hints: [
        'A transaction is one entry with several writes. How often does the node call `apply` for this entry?',
        'The node calls `apply` once for each write, with the same `index`. So an `index` that appears again is not a repetition.',
        'Remove the condition in `apply` that skips a call whose `index` it has seen before. The framework never repeats a call of `apply` for the same copy of the store.',
      ],
    },
  },
  mistakes: { ...raftMistakes, ...store, ...clients, ...leaders },
  events,
} satisfies StageTexts;
