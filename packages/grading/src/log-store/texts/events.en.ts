/** The events of stage 06 in English. */
export const events = {
  // Calls and their results
  'open-returns': '`open` returns the data {saved}',
  'open-finds': '`open` returns data in which `{path}` is {found}',
  'open-omits': '`open` returns data without `{path}`',
  'open-rejects': '`open` fails',
  'save-called': 'save {save} begins: the test calls `save({changes})`',
  'save-resolves': 'save {save} resolves',
  'save-rejects': 'save {save} fails',
  'many-saves': '{count} more saves resolve, one after another. The last one is `save({last})`',
  'close-called': 'the test calls `close()`',
  'close-resolves': '`close()` resolves',
  'arguments-changed': 'the test changes the data that it has passed to `save`',
  'result-changed': 'the test changes the object `log.saved`',

  // The store
  'writes-key': 'writes the key {key}',
  'overwrites-key': 'overwrites the key {key}',
  'deletes-key': 'deletes the key {key}',
  'key-synced': 'your code {action} with a sync',
  'key-unsynced': 'your code {action}. This change is not synced yet',
  'sync-ends': 'a sync ends. All writes so far are durable',
  'old-sync-ends': 'a sync ends. It began before the last write, so only the writes up to the key {key} are durable',
  'batch-fails-ENOSPC': 'your call of `store.batch` fails, because the disk is full. Its data is cut off or missing',
  'batch-fails-EIO': 'your call of `store.batch` fails with a disk error',
  'space-again': 'the disk has free space again',
  'disk-fails': 'from now on, every write and every sync fails',
  'reading-fails': 'the disk reports an error at read number {count}, and at all later reads',

  // Restarts and crashes
  restart: 'the process restarts',
  killed: 'the process is killed and restarts. The unsynced data is still in the store',
  'power-fails': 'the power fails. Only synced data survives',
  'nothing-lost': 'the power fails. All writes so far survive',
  'last-operation-lost': 'the power fails. The last write is lost',
  'last-operations-lost': 'the power fails. The last {count} writes are lost',
  'torn-empty': 'the power fails during the write of the key {key}. Its value is now an empty string',
  'torn-value': 'the power fails during the write of the key {key}. Its value is cut off after character {length}',
  'torn-with-nulls':
    'the power fails during the write of the key {key}. Its value keeps its length, but now ends in null characters',

  // Damage
  'key-removed': 'the test removes the key {key} from the store',
  'value-emptied': 'the test replaces the value of the key {key} with an empty string',
  'value-cut-off': 'the test cuts off the value of the key {key} after character {length}',
  'value-zeroed': 'the test fills the second half of the value of the key {key} with null characters',
  'character-changed': 'in the value of the key {key}, the test changes character {place} from "{before}" to "{after}"',
  'characters-swapped': 'in the value of the key {key}, the test swaps characters {place} and {next}',
} as const;
