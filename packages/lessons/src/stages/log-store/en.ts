/** The English texts of stage 06: what each scene shows, and what each rule prevents. */

export const en = {
  scenes: {
    'save-and-restore': {
      before: 'A node saves its vote for n2 and restarts. The vote is gone.',
      after: 'A node saves its vote for n2 and restarts. It still knows the vote.',
    },
    durable: {
      before: 'A node saves its vote for n2, and the power fails. The node forgets the vote, and can vote again.',
      after: 'A node saves its vote for n2, and the power fails. The vote survives.',
    },
    'group-commit': {
      before: '100 saves arrive at once, and need {syncs} syncs.',
      after: '100 saves arrive at once, and share their syncs. Syncs needed: {syncs}.',
    },
    close: {
      before: 'The log is closed, but still accepts a save. The process can end before it is written.',
      after: 'The log is closed, and refuses another save.',
    },
    'all-or-nothing': {
      before: 'A power failure tears the last record. The node cannot start.',
      after: 'A power failure tears the last record. The node starts with its earlier vote.',
    },
    'damaged-middle': {
      before: 'An earlier record is damaged. The node starts without the vote in it, and can vote again.',
      after: 'An earlier record is damaged. The node refuses to start.',
    },
    'disk-full': {
      before:
        'A killed process leaves a vote in the cache. The next process reads it, and then a power failure removes it.',
      after: 'A killed process leaves a vote in the cache. The next process reads it, and it survives a power failure.',
    },
  },
  prevents: {
    'save-and-restore': 'A node that restarts with other data than it saved can vote twice, or lose entries.',
    'list-tails': 'Without this rule, a restart can fail, lose an acknowledged entry, or bring a deleted one back.',
    durable: 'If a save resolves before its sync, a power failure can erase a vote or an entry that others rely on.',
    'save-order': 'If an older save overwrites a newer one, the node can return to an old term and vote twice.',
    'group-commit': 'Without this rule, saves wait too long for the disk, or a save in a group is lost.',
    close: 'Without this rule, the last saves can be lost, or a log accepts or refuses the wrong saves.',
    'all-or-nothing':
      'Half of a save can leave the old term with a new or cleared vote, so the node can vote twice in the old term.',
    'torn-tail':
      'Without this rule, one power failure during a write can leave a node that cannot start, or that starts with wrong data.',
    'damaged-middle': 'A node that uses, skips or overwrites damaged data can lose entries that others rely on.',
    'disk-full': 'Without this rule, a full disk loses acknowledged data, or leaves a log that does not open.',
    'large-log': 'Without this rule, a node becomes slower as its log grows, or restores a long log wrongly.',
    'crash-again': 'Without this rule, a second crash can remove data that the node has already used.',
  },
};
