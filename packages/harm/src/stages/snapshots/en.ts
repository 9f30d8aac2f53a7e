/** The English texts of stage 07: what each scene shows, and what each rule prevents. */

export const en = {
  scenes: {
    content: {
      before: 'After twelve writes to three keys, the log has {entries} entries, and no node takes a snapshot.',
      after: 'After twelve writes to three keys, n1 has a snapshot of the entries up to {last}.',
    },
    'last-included': {
      before: 'n1 writes snapshots, but does not store them. Its log keeps all {entries} entries.',
      after: 'A snapshot replaces the entries up to {last} in the log of n1. No write is lost.',
    },
    restart: {
      before: 'n2 restarts with a snapshot on its disk, and has lost all keys.',
      after:
        'n2 restarts, and reads its keys from the snapshot. It applies the later entries after the next heartbeat.',
    },
    install: {
      before: 'n3 returns after twelve writes. The leader has removed the entries that it needs, so n3 stays empty.',
      after: 'n3 returns after twelve writes. It receives the snapshot, and then has the same data as the leader.',
    },
    'outdated-snapshot': {
      before: 'n3 has voted for the new leader n2, but lets the outdated leader n1 replace its log.',
      after: 'n3 has voted for the new leader n2. It refuses the snapshot of the outdated leader n1, which steps down.',
    },
    chunks: {
      before: 'The snapshot has several parts, and each arrives twice. n3 installs a wrong snapshot.',
      after: 'Each part of the snapshot arrives twice. n3 still installs the same data as the leader has.',
    },
  },
  prevents: {
    content: 'The removed entries are gone, so the cluster loses everything that the snapshot leaves out.',
    'last-included':
      'With a wrong last entry, a node skips writes, applies them twice, or refuses the leader’s next entries.',
    compaction: 'Entries after the snapshot may be committed, so removing them loses writes.',
    restart: 'Without this rule, each restart loses the keys that only the snapshot contains.',
    install:
      'Without this rule, a follower that was away never catches up, or drops entries that the leader has committed.',
    'outdated-snapshot': 'An old snapshot would remove entries and data that the node has received since.',
    chunks: 'One repeated or missing part gives the follower other data than the leader has, or stops the transfer.',
    'random-faults': 'A mistake that needs several faults still loses data in a cluster that runs for months.',
  },
};
