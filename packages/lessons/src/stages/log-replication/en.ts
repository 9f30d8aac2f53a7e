/** The English texts of stage 04: what each scene shows, and what each rule prevents. */

export const en = {
  scenes: {
    'leader-appends': {
      before: 'The leader n1 receives `put x=A`, but its log stays empty.',
      after: 'The leader n1 receives `put x=A`, and appends `x=A` to its log.',
      matters: 'The leader’s log decides the order of all writes, and is their first copy.',
    },
    'consistency-check': {
      before: 'The leader sends `x=A` to n2, but n2 does not store it.',
      after: 'The leader sends `x=A` to n2, and n2 stores it in its log.',
      matters: 'A write survives the loss of the leader only if other nodes store it too.',
    },
    'appends-what-is-new': {
      before: 'n3 stores `x=A`, and then a delayed heartbeat arrives. n3 deletes the write, although it had succeeded.',
      after: 'n3 stores `x=A`, and then a delayed heartbeat arrives. n3 keeps the write.',
      matters: 'The leader has already counted this copy, and told the client that the write is safe.',
    },
    'sends-what-is-missing': {
      before: 'The leader appends a write, but no follower gets a copy.',
      after: 'The leader appends a write and sends it to both followers. All three logs contain it.',
      matters: 'Only the leader accepts writes, so the followers depend on it for their copies.',
    },
    'repairs-logs': {
      before:
        'n3 has missed `x=A`, and refuses a heartbeat. n2 keeps `nextIndex[n3]`, and sends the same heartbeat again.',
      after: 'n3 has missed `x=A`, and refuses a heartbeat. n2 lowers `nextIndex[n3]` to 1, so it sends `x=A` next.',
      matters: 'n1 has crashed, so no write can reach a majority until n3 catches up.',
    },
    'commits-by-majority': {
      before: 'n1 and n2 store `x=A`. n1 does not commit it, so the client still waits.',
      harm: 'n1 commits `x=A` too early. n3 then commits `y=B` in its place.',
      goal: 'n1 and n2 store `x=A`, but n1 does not commit it. n3 later replaces it on n2.',
      after: 'Figure 8: a majority stores `x=A`, but it is of term 1, and n1 leads term 3. So n1 does not commit it.',
      matters: 'A commit tells the client that its write is safe, so no later leader may replace that entry.',
    },
  },
  prevents: {
    'leader-appends':
      'Only the leader appends commands, and its log counts as one copy. If an entry is wrong, unsaved or removed, a write that succeeded can be lost.',
    'consistency-check':
      'If a follower accepts a wrong message, or its log does not fit its reply, two nodes can apply different commands.',
    'appends-what-is-new':
      'The leader counts the entries that a follower has confirmed. If the follower’s log or its `matchIndex` is wrong, a write that succeeded can be lost.',
    'follower-commits':
      '`commitIndex` marks the entries that are final, so it must not go back. If it is too high, the follower applies entries that a leader may still replace.',
    'sends-what-is-missing':
      'A follower that misses the leader’s heartbeats, entries or commits starts an election, or stays behind.',
    'repairs-logs':
      'The leader must find where a follower’s log differs, and keep sending from there. Otherwise, the follower stays behind or starts an election.',
    'commits-by-majority':
      'If a majority stores an entry of the leader’s own term, each winner of a higher term needs the vote of one of these nodes. That node refuses a candidate without the entry, so no leader replaces it.',
    'only-its-own-term':
      'If a leader copies an entry of an older term to a majority, a later leader may still replace it. If the entry counted as committed, a write that succeeded would be lost.',
  },
};
