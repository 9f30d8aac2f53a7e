/** The English texts of stage 04: what each scene shows, and what each rule prevents. */

export const en = {
  scenes: {
    'leader-appends': {
      before: 'The leader n1 receives a write, and then restarts. The write is not in its log.',
      after: 'The leader n1 appends a write to its log. The entry survives a crash.',
    },
    'consistency-check': {
      before: 'The leader sends an entry to n2, and then n2 restarts. The entry is not in its log.',
      after: 'The leader sends an entry to n2, which stores it. The copy survives a crash.',
    },
    'appends-what-is-new': {
      before: 'n3 stores a write, and then an old heartbeat arrives. The write is lost, although it had succeeded.',
      after: 'n3 stores a write, and then an old heartbeat arrives. n3 keeps the write.',
    },
    'sends-what-is-missing': {
      before: 'The leader appends a write, but no follower gets a copy.',
      after: 'The leader appends a write and sends it to both followers. All three logs contain it.',
    },
    'repairs-logs': {
      before: 'n3 has missed an entry. It refuses each message of the new leader n2, and stays behind.',
      after: 'n3 has missed an entry. The new leader n2 sends it, and n3 catches up.',
    },
    'commits-by-majority': {
      before: 'All three nodes store a write, but the client still waits for its reply.',
      after: 'A majority stores a write. The leader commits it, and the client gets its reply.',
    },
    'only-its-own-term': {
      before:
        'n1 commits `x=A` of an older term, because a majority stores it. n3 then commits another entry in its place.',
      after: 'A majority stores `x=A` of an older term, but n1 does not commit it. So n3 may replace it.',
    },
  },
  prevents: {
    'leader-appends':
      'The leader counts itself as one copy of an entry. If it has not stored the entry correctly, a write that succeeded can be lost.',
    'consistency-check':
      'A follower that stores entries in the wrong place gets another log than the leader. The two nodes then apply different commands.',
    'appends-what-is-new':
      'The leader counts the entries that a follower has confirmed. If a late message deletes them, a write that succeeded can be lost.',
    'follower-commits':
      'A follower that commits too much applies entries that the leader will replace. Its data then differs from that of the other nodes.',
    'sends-what-is-missing':
      'A follower that never receives its missing entries stays behind. Without a majority of complete logs, no write succeeds.',
    'repairs-logs':
      'If the leader’s numbers for a follower are wrong, it keeps sending entries that the follower cannot use. The follower never catches up.',
    'commits-by-majority':
      'If more than half of the nodes store an entry, every later election includes one of them. This keeps a new leader from replacing the entry.',
    'only-its-own-term':
      'A later leader can replace an entry of an older term, even if a majority stores it. A write that succeeded would then be lost.',
  },
};
