/** The texts of the puzzles in English. They describe each rule in words, and contain no code of a solution. */

interface PuzzleTexts {
  title: string;
  /** The rule of Raft. */
  rule: string;
  /** What the nodes do without it. */
  missing: string;
  /** The cluster before the player's first move. */
  situation: string;
  goal: string;
  hints: readonly [string, string, string];
  /** What the player has shown. It appears after a win. */
  lesson: string;
}

const texts = (puzzle: PuzzleTexts): PuzzleTexts => puzzle;

const allFollowers = 'All three nodes are followers in term 0.';
const oneLeader = 'n1 is the leader of term 1. All logs are empty.';
const twoLeaders = 'Make two nodes the leader of the same term.';
const lostWrite =
  'Lose a write: the client hears that it succeeded, and then a node applies another write at the same place in the log.';

export const puzzleTextsEn = {
  introduction: [
    'Three nodes run Raft, but one rule is missing. You are the network: you decide whose timer fires and which message arrives. A message that you do not deliver never arrives.',
    'When the timer of a node fires, the node increases its term by 1, becomes a candidate and votes for itself. With one more vote, it is the leader of this term. A node that receives a message from a newer term moves to that term as a follower.',
    'A leader appends each write to its log and sends it to the followers. As soon as two of the three nodes store the write, the leader applies it and replies to the client.',
  ],
  guide: [
    'Let the timer of n1 fire. n1 becomes a candidate in term 1 and votes for itself.',
    'Let the timer of n3 fire too. n3 has not heard from n1, so it also becomes a candidate in term 1.',
    'Deliver the vote request of n1 to n2. n2 grants its vote, so n1 has two of three votes and becomes the leader.',
    'Deliver the vote request of n3 to n2. A correct node would refuse, because it has already voted in term 1.',
  ],
  puzzles: {
    'one-vote': texts({
      title: 'One vote per term',
      rule: 'A node votes for at most one candidate in each term.',
      missing: 'Here, a node votes for every candidate that asks.',
      situation: allFollowers,
      goal: twoLeaders,
      hints: [
        'You need two candidates in the same term.',
        'Each candidate has its own vote and needs one more. Which node can give it to both?',
        'Let the timers of n1 and n3 fire. Then deliver both vote requests to n2.',
      ],
      lesson: 'Any two majorities share a node. If this node votes only once, a term cannot have two leaders.',
    }),
    'saved-vote': texts({
      title: 'The saved vote',
      rule: 'A node saves its vote to disk before it replies.',
      missing:
        'Here, a node keeps its vote for another node only in memory. After a restart, it knows its term, but not this vote.',
      situation: allFollowers,
      goal: twoLeaders,
      hints: [
        'A node still votes only once per term, as long as it remembers its vote.',
        'Elect n1 with the vote of n2. How can n2 vote again in term 1?',
        'After n2 has voted for n1, restart n2. Then let the timer of n3 fire, and deliver its vote request to n2.',
      ],
      lesson: 'A node can crash at any moment. A vote that is not on disk can be given a second time.',
    }),
    'late-vote': texts({
      title: 'The late vote',
      rule: 'A candidate counts only votes from its current term.',
      missing: 'Here, a candidate also counts a vote that it was given in an earlier term.',
      situation: allFollowers,
      goal: twoLeaders,
      hints: [
        'Deliver a vote request, but hold back the reply. You can deliver this reply later.',
        'Hold back a vote for n1 from term 1, and let the timer of n1 fire again. Can n2 and n3 elect a leader of term 2 without n1?',
        'n1 is a candidate in term 2, and the vote of n2 from term 1 is held back. Let the timer of n2 fire, and deliver its request to n3. Then deliver the old vote to n1.',
      ],
      lesson: 'A vote is valid for one term. In the next term, the same node can vote for another candidate.',
    }),
    'old-leader': texts({
      title: 'The old leader',
      rule: 'Before a leader answers a read, a majority must confirm that it is still the leader.',
      missing: 'Here, a node that considers itself the leader answers a read at once from its own data.',
      situation: 'n1 is the leader of term 1. The write x=A has succeeded, and all logs contain it.',
      goal: 'Cause a stale read: a newer write succeeds, and afterwards a read returns the old value.',
      hints: [
        'A leader learns of a newer term only from a message. What does n1 believe if no message reaches it?',
        'n2 and n3 are a majority. They can elect a leader and accept a write without n1.',
        'Elect n2 with the vote of n3. Send n2 a write, and deliver its entry to n3. Then send a read to n1.',
      ],
      lesson: 'A leader cannot know by itself that it was replaced. It has to ask a majority.',
    }),
    'up-to-date-log': texts({
      title: 'The up-to-date log',
      rule: 'A node refuses a candidate whose log is less up to date than its own.',
      missing: 'Here, a node votes without comparing the logs.',
      situation: oneLeader,
      goal: lostWrite,
      hints: [
        'A write succeeds when two nodes store it. The third node does not need to have it.',
        'Which node must become the next leader, so that the write is missing in the leader’s log?',
        'Send n1 a write, and deliver it only to n2. Elect n3. Send n3 a write, and deliver it to n2.',
      ],
      lesson:
        'A successful write is on a majority, so every election needs the vote of a node that has it. This node must refuse a candidate without it.',
    }),
    'repeated-write': texts({
      title: 'The repeated write',
      rule: 'The store remembers the last write of each client, and does not execute a copy of it again.',
      missing: 'Here, the store executes every copy of a write.',
      situation:
        'n1 is the leader of term 1. The write x=A has succeeded. A second copy of this request is still in the network.',
      goal: 'Let a read show that a write took effect twice.',
      hints: [
        'Writing x=A twice in a row changes nothing. What must happen between the two copies?',
        'Send the write x=B first, and then the copy of x=A.',
        'Deliver both new entries to n2. Then send n1 a read, and let n2 confirm that n1 is the leader.',
      ],
      lesson: 'A client without a reply has to send its write again. Only the store can recognize the copy.',
    }),
    'consistency-check': texts({
      title: 'The consistency check',
      rule: 'A follower accepts entries only if the entry before them has the same index and term as in the leader’s log.',
      missing: 'Here, a follower checks only that it has an entry at this index, whatever its term is.',
      situation: 'n1 led term 1 and appended x=A, which no other node has. n2 is the leader of term 2.',
      goal: 'Make two nodes apply different writes at the same place in the log.',
      hints: [
        'n1 has x=A as entry 1. Commit another write as entry 1 without n1.',
        'n2 would send n1 its whole log, which repairs the log of n1. A newer leader first assumes that n1 already has all its entries.',
        'Send n2 a write. Deliver its messages to n3 twice, so that n3 applies the write. Elect n3 with the vote of n2, and deliver its heartbeat to n1.',
      ],
      lesson:
        'Two logs of the same length can contain different writes. Only index and term together identify an entry.',
    }),
    'late-append': texts({
      title: 'The late AppendEntries',
      rule: 'A follower deletes entries only if they conflict with the leader’s entries.',
      missing: 'Here, a follower that accepts a message deletes all entries after those in the message.',
      situation: `${oneLeader} The first heartbeats of n1 are still in the network.`,
      goal: lostWrite,
      hints: [
        'An old heartbeat contains no entries. What does it do to a follower that has stored a write since then?',
        'Let a write succeed on n1 and n2, and then deliver the old heartbeat to n2. Which nodes still have the write?',
        'Now only n1 has the write. Elect n3 with the vote of n2. Send n3 a write, and deliver it to n2.',
      ],
      lesson: 'The leader relies on each entry that a follower has acknowledged. An old message must not remove it.',
    }),
    'figure-8': texts({
      title: 'Figure 8',
      rule: 'A leader commits by counting copies only if the entry is from its own term.',
      missing: 'Here, a leader commits every entry that two nodes store, also an entry from an earlier term.',
      situation:
        'As entry 1, n1 has x=A from term 1, and n3 has y=B from term 2. The log of n2 is empty. n3 is the leader of term 2.',
      goal: 'Make two nodes apply different writes at the same place in the log.',
      hints: [
        'Elect n1 again, and let it copy x=A to n2. A follower refuses the first message if it does not have the entry before the new ones, so deliver another one.',
        'n1 has now applied x=A. But the last entry of n3 has a newer term than x=A, so n2 would still vote for n3.',
        'Deliver a message of n3 to n2, so that n3 learns the new term. Let the timer of n3 fire, and deliver its messages to n2 until n3 applies y=B.',
      ],
      lesson:
        'An old entry on a majority can still be overwritten. It is safe only when an entry of the leader’s own term follows it on a majority.',
    }),
  },
};
