/** The English texts of stage 08: what each scene shows, and what each rule prevents. */

export const en = {
  scenes: {
    'current-members': {
      before: 'The log of n1 removes n3, but n1 still counts n3 as a peer.',
      after: 'The log of n1 removes n3. n1 uses the new members at once, before the entry is committed.',
    },
    'one-at-a-time': {
      before: 'The disconnected leader n1 is asked to remove n2 and n3, and ignores this. The others elect n2.',
      harm: 'n1 removes n2 and n3 at once, and commits x=A alone. n2 and n3 are still a majority of the old members, and commit x=B.',
      after:
        'The disconnected leader n1 is asked to remove n2 and n3, and accepts only the first change. So it cannot commit x=A alone, while the others commit x=B.',
    },
    'own-term-first': {
      before:
        'n1 begins to remove n4. The next leader n2 removes n1, and commits x=A with n4. n1 then wins with n3, and the committed x=A is lost.',
      after:
        'n1 begins to remove n4. The next leader n2 refuses another change, so it cannot commit x=A with n4 alone. n1 returns, and no committed write is lost.',
    },
    'learners-first': {
      before: 'n4 is added as a learner, but it never receives the log.',
      after: 'n4 is added as a learner, receives the log, and becomes a voter.',
    },
    'majority-of-voters': {
      before:
        'n1 removes itself, and still counts its own copy. It commits x=A, although only one of the two voters stores it.',
      after: 'n1 removes itself. Only one of the two voters stores x=A, so n1 does not commit it yet.',
    },
    'removed-leader': {
      before: 'The removal of n1 is committed, but n1 is still the leader.',
      after: 'The removal of n1 is committed. n1 steps down, and n2 becomes the leader.',
    },
    'disruptive-servers': {
      before: 'n3 misses its own removal and starts an election. The working leader n1 steps down.',
      after: 'n3 misses its own removal and starts an election. n1 ignores the request, and stays the leader.',
    },
  },
  prevents: {
    'current-members': 'Nodes that count different members can form two majorities, and elect two leaders.',
    'one-at-a-time':
      'A change at the wrong moment can give two majorities without a common node, which commit different writes.',
    'own-term-first':
      'Without this rule, the changes of two leaders combine, and the earlier leader can overwrite a committed entry.',
    'learners-first':
      'A voter with an empty log can block all writes, and a learner that never votes replaces no failed node.',
    'majority-of-voters':
      'An entry that is committed without a majority of the voters can be lost in the next election.',
    'removed-leader':
      'Without this rule, a removed node keeps leading, or the cluster is left without a node that can win.',
    'disruptive-servers':
      'Without this rule, a removed node deposes each new leader, or a real failure leads to no election.',
    'random-faults': 'Servers are often replaced during failures, so a change must be safe together with any fault.',
  },
};
