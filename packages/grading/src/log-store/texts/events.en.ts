/** The events of stage 06 in English, for lines of a trace that are sentences. */
export const events = {
  // The process
  restart: 'the process restarts',
  killed: 'the process is killed and restarts. Its unsynced data is still in the store',
  'second-log': 'a second log is opened on another store',
  'first-log-again': 'the first log is opened again',
  'second-log-again': 'the second log is opened again',

  // The caller
  'many-saves': '{count} more saves succeed, one after another',
  'arguments-changed': 'right after the calls of `save` above, the caller changed the objects that it had passed',
  'result-changed': 'the caller changes the object that `open` returned',

  // The disk
  'space-again': 'the disk has free space again',
  'disk-fails': 'from now on, every write fails',
  'reading-fails': 'the process restarts. The disk can read {count} values, and then every read fails',

  // A power failure
  'power-fails': 'the power fails, and all unsynced data is lost',
  'power-fails-again': 'the power fails again, and all unsynced data is lost',
  'nothing-lost': 'the power fails, but no operation is lost',
  'last-operation-lost': 'the power fails, and the last operation is lost',
  'last-operations-lost': 'the power fails, and the last {count} operations are lost',
  'torn-value': 'the power fails while {key} is being written. Its value is now {value}',

  // Damage
  'key-removed': '{key} disappears from the store',
  'value-cut-off': 'the value of {key} is cut off after {length} characters',
  'value-zeroed': 'the value of {key} is overwritten with zeros after {length} characters',
  'character-changed': 'character {place} of {key} changes from {before} to {after}',
  'characters-swapped': 'characters {place} and {next} of {key} are swapped',
} as const;
