/** The events of the scenarios of stage 08 as sentences, in English. */
export const events = {
  'members-listed': 'Version: {version}. Voters: {voters}',
  'learners-listed': '{members}. Learners: {learners}',
  'majority-needed': 'The other nodes confirm their entries, and `majorityIndex` is called on the leader {node}',
  'members-initial': '{node} has no configuration entry. The initial voters are {voters} (version 0)',
  'members-latest': 'The latest configuration of {node} is in entry {index}. {members}',
  'members-appended': '{node} appends a configuration as entry {index}. {members}',
  'members-compacted': '{node} replaces the entries up to {index} with a snapshot',
  'add-requested': 'The operator asks {node} to add {member}. The request has version {version}',
  'remove-requested': 'The operator asks {node} to remove {member}. The request has version {version}',
  'progress-committed': 'The entries up to {index} are now committed',
  'log-overwritten': 'A new leader, {from}, overwrites the log of {node} from entry {index} on',
  'leader-heard': '{node} receives a heartbeat from the leader {from}',
  'entries-received': '{node} receives new entries from the leader {from}',
  'vote-requested': 'The candidate {from} asks {node} for a vote in term {term}',
  'election-due': 'The election timer of {node} fires',
  'leader-steps-down': '{node} is no longer the leader',
} as const;
