/** The events of the scenarios of stages 07 and 08 as sentences, in English. */
export const events = {
  'follower-starts': '{node} is a follower in term {term}. Its log has {count} entries',
  'node-restarts': '{node} crashes and restarts',
  'node-leads': '{node} becomes the leader of term {term} and appends entry {index}',
  'node-stands': '{node} becomes a candidate in term {term}',
  'heartbeat-due': 'The heartbeat timer of {node} fires',
  'heartbeat-sent': 'At a heartbeat, {node} sends AppendEntries to these nodes: {nodes}',
  'no-nodes': 'none',
  'progress-log': 'The log of {node} now ends at entry {index}',
  'progress-applied': '{node} applies the entries up to {index}',
  'snapshot-taken': '`take` returns a snapshot up to entry {index}',
  'snapshot-written': 'The snapshot up to entry {index} is now written',
  'snapshot-offered':
    '{from}, the leader of term {term}, sends a snapshot up to entry {index} (number of parts: {count})',
  'snapshot-installed': '{node} installs the snapshot',
  'part-received': '{node} receives part {list}',
  'parts-received': '{node} receives these parts: {list}',
  'part-ignored': '{node} sends no reply',
  'part-sent': '{node} sends part {part} of its snapshot to {to}',
  'part-lost': '{node} sends part {part} of its snapshot to {to}, but the message is lost',
  'part-requested': '{from} sends {to} an InstallSnapshotReply with `nextChunk` {part}',
  'old-part-requested': '{from} asks {to} for part {part} of an older snapshot, which ends at entry {index}',
  'entries-confirmed': '{from} confirms the entries up to {index}',
  'with-plain-store':
    'In this test, `machine.changedAt` stays 0 and `machine.graves` stays empty, as on the main path of stage 05. The test passes with a store that sets them.',
  'with-other-vote':
    'In this test, n1 has voted for n3, which lost the election. The test passes if n1 has voted for the leader.',
  'as-learner':
    'In this test, n4 is a new node that has not voted. It is not a member until entry 3 adds it as a learner. The test passes on the voter n1.',
  'as-new-node':
    'In this test, n5 is a new node. It has not received the entry that adds it, so its own list of members does not contain it. The test passes on a member.',
} as const;
