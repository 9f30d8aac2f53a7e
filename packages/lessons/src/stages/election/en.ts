/** The English texts of stage 03: what each scene shows, and what each rule prevents. */

export const en = {
  scenes: {
    'newer-term': {
      before: 'A message of term 2 reaches n1. n1 stays a candidate in term 1.',
      after: 'A message of term 2 reaches n1, a candidate in term 1. n1 becomes a follower in term 2.',
      matters: 'A node that stays in an old term keeps acting in an election that the others have left.',
    },
    'stand-for-election': {
      before: 'The election timer of n1 fires, but n1 asks no node for a vote. The cluster stays without a leader.',
      after: 'The election timer of n1 fires. n1 becomes a candidate and asks the other nodes for their votes.',
      matters: 'A crashed leader cannot report its crash, so a timer must start the election.',
    },
    'one-vote-a-term': {
      before: 'n1 and n3 both ask n2 for its vote, but n2 does not reply.',
      after: 'n1 and n3 both ask n2 for its vote in the same term. Only n1 gets it.',
      matters: 'If n2 agreed twice, both candidates would lead the same term.',
    },
    'up-to-date-log': {
      before: 'n2 has missed the committed `x=A`, but n3 votes for n2. n3 then replaces `x=A`, and the write is lost.',
      goal: 'n2 has missed the committed `x=A`. n3 refuses to vote for n2.',
      after: 'n2 has missed the committed `x=A`. The last entry of n3 is newer, so n3 refuses to vote for n2.',
      matters: 'Followers copy the leader’s log, so a winner needs all entries that were committed in earlier terms.',
    },
    majority: {
      before: 'n1 has three of five votes, including its own, but it does not become the leader.',
      after: 'Two of five nodes have crashed. n1 becomes the leader with three votes, including its own.',
      matters: 'A majority is enough, so three of five nodes can elect a leader if they reach each other.',
    },
    'yields-to-the-leader': {
      before:
        '{leader} was a working leader, but a follower’s timer fires and starts an election. {leader} steps down.',
      after:
        'The leader {leader} sends heartbeats, and each one restarts the timers of its followers. No node starts an election.',
      matters: 'Clients must wait during each election, so a working leader should stay.',
    },
  },
  prevents: {
    'newer-term':
      'A node that ignores a newer term keeps acting as in the old one. An old leader can then overwrite the writes of the new leader.',
    'stand-for-election': 'If no follower starts a proper election, the cluster stays without a leader after a crash.',
    'one-vote-a-term':
      'If a node gives its vote twice or forgets it, a term can have two leaders. A vote for a request of an older term can be missing in the current election.',
    'up-to-date-log':
      'Followers copy the leader’s log. If a node with an outdated log wins, writes that had succeeded can be lost.',
    majority:
      'Each node votes once per term, so only one candidate per term can have a majority. A wrong count or a second vote can give a term two leaders.',
    'yields-to-the-leader':
      'Each node must know the current leader, and help to elect the next one. Otherwise, clients wait longer for a leader.',
    'election-timer':
      'If elections begin too early, too late or on several nodes at once, clients wait longer for a leader.',
    'survives-crashes':
      'A node that forgets its term or its vote in a crash can vote twice. The term can then have two leaders.',
  },
};
