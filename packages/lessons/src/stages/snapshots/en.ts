/** The English texts of stage 07: what each scene shows, and what each rule prevents. */

export const en = {
  scenes: {
    content: {
      before: 'n1 has applied three writes, but takes no snapshot.',
      after: 'n1 has applied three writes, and takes a snapshot of its data. The snapshot replaces these entries.',
      matters: 'The data already contains the result of these entries.',
    },
    'last-included': {
      before: 'n1 has written a snapshot of three entries, but its log still contains all four.',
      after: 'The snapshot of n1 replaces three entries. `u=D` arrived in the meantime, and stays in the log.',
      matters: 'A node may remove only the entries that its snapshot contains.',
    },
    restart: {
      before: 'n2 restarts with a snapshot on its disk, and has lost all keys.',
      after: 'n2 restarts, and reads all three keys from the snapshot on its disk.',
      matters: 'The old entries are gone, so the snapshot is this node’s only copy of the data.',
    },
    install: {
      before: 'n3 has missed three writes. The leader has removed these entries, so n3 stays empty.',
      after: 'n3 has missed three writes. It receives the snapshot, and then has the same data as the leader.',
      matters: 'A leader cannot send entries that it has removed, so it must send its snapshot.',
    },
    'outdated-snapshot': {
      before: 'n3 has voted for the new leader n2, but still installs a delayed snapshot of the old leader n1.',
      after:
        'n3 has voted for the new leader n2. It refuses a delayed snapshot of the old leader n1, which steps down.',
      matters: 'The old leader’s data is correct, but it could interrupt a transfer from the current leader.',
    },
    chunks: {
      before: 'Part 1 of a snapshot arrives twice. n3 ends with other data than the leader.',
      after: 'Part 1 of a snapshot arrives twice. n3 still asks for part 2, and later has the same data as the leader.',
      matters: 'The leader does not notice a wrong snapshot, so a follower must use each part exactly once.',
    },
  },
  prevents: {
    content: 'Without a snapshot the log grows forever, and whatever a snapshot leaves out is lost.',
    'last-included':
      'With a wrong last entry, a node skips writes, applies them twice, or refuses the leader’s next entries.',
    compaction: 'Without this rule, the log grows forever, or a node loses entries that no saved snapshot contains.',
    restart: 'Without this rule, a restarted node loses the keys of its snapshot, or applies the wrong entries.',
    install: 'Without this rule, a follower never catches up, or ends with other entries or data than the leader.',
    'outdated-snapshot': 'Without this rule, an old snapshot replaces newer data, or an old leader keeps its power.',
    chunks: 'Without this rule, a transfer never ends, or the follower ends with other data than the leader.',
    'random-faults': 'A mistake that needs several faults can still lose data in a cluster that runs for months.',
  },
};
