/** The English texts of stage 08: what each scene shows, and what each rule prevents. */

export const en = {
  scenes: {
    'current-members': {
      before: 'The log of n1 removes n3, but n1 still counts n3 as a peer.',
      after: 'The log of n1 removes n3. n1 uses the new members at once, before the entry is committed.',
      matters: 'A node cannot always know whether an entry is committed, so it uses the newest members in its log.',
    },
    'one-at-a-time': {
      before: 'n1 is asked to remove n2, but appends no entry.',
      harm: 'n1 removes n2 and n3 at once, and commits `x=A` alone. n2 and n3 are a majority of the old members, and commit `x=B`.',
      goal: 'n1 is asked to remove n2 and then n3, but does not begin to remove n3 yet.',
      after: 'n1 has not committed the removal of n2 yet, so it does not begin to remove n3.',
      matters: 'If only one voter is added or removed, each old majority and each new majority still share a node.',
    },
    'own-term-first': {
      before:
        'n2 changed the voters too early, and committed `x=A` with n4 alone. n1 has won with n3, so `x=A` is lost.',
      goal: 'The new leader n1 does not begin to remove n2 yet.',
      after: 'The new leader n1 has not committed its no-op yet, so it does not begin to remove n2.',
      matters:
        'A previous leader may have begun another change. Two changes together can allow two separate majorities.',
    },
    'learners-first': {
      before: 'n2 is added as a learner, but its log stays empty.',
      after: 'The learner n2 receives the log. It has caught up, so n1 makes it a voter.',
      matters: 'A voter with an empty log can delay commits, so a new node catches up first.',
    },
    'majority-of-voters': {
      before: 'n1 removes itself, so the voters are n2 and n3. n3 does not store `−n1`, but n1 commits it.',
      after:
        'n1 removes itself, so its own copy of `−n1` does not count. n1 does not commit it, because n3 has no copy.',
      matters: 'Raft’s safety argument needs a majority of the voters, because only voters elect the next leader.',
    },
    'removed-leader': {
      before: 'The removal of n1 is committed, but n1 is still the leader.',
      after: 'The removal of n1 is committed, and n1 steps down.',
      matters: 'As long as the heartbeats of n1 arrive, the remaining nodes start no election.',
    },
    'disruptive-servers': {
      before: 'n3 misses its own removal and starts an election. The working leader n1 steps down.',
      after: 'n3 misses its own removal and starts an election. n1 ignores the request, and stays the leader.',
      matters: 'A removed node gets no heartbeats, so it would interrupt the cluster again and again.',
    },
  },
  prevents: {
    'current-members': 'A node with the wrong configuration counts the wrong majority, so a term can have two leaders.',
    'one-at-a-time':
      'A wrong change can split the majority, block the cluster or undo a newer change, and a missing change replaces no failed node.',
    'own-term-first':
      'If a change comes too early, the earlier leader can overwrite a committed entry, and if it never comes, no failed node is replaced.',
    'learners-first':
      'A new node needs the log first, and then a safe change that makes it a voter, or else it can block writes, split the majority or never vote.',
    'majority-of-voters':
      'With a wrong majority, the next leader can miss a committed entry, or writes wait needlessly.',
    'removed-leader': 'Without this rule, a removed node disturbs the voters, or the cluster is left without a leader.',
    'disruptive-servers':
      'Without this rule, a removed node deposes each new leader, or a real failure leads to no election.',
    'random-faults': 'Servers are often replaced during failures, so a change must be safe together with any fault.',
  },
};
