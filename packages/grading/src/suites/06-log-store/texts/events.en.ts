/** The events of stage 06 in English. */
export const events = {
  // Calls and their results
  'open-returns': '`open` returns the data {saved}',
  'open-finds': '`open` returns data in which `{path}` is {found}',
  'open-omits': '`open` returns data without `{path}`',
  'open-rejects': '`open` fails',
  'save-called': 'Save {save}: the test calls `save({changes})`',
  'save-resolves': 'Save {save} resolves',
  'save-rejects': 'Save {save} fails',
  'many-saves': 'Another {count} saves resolve, one after another. The last one is `save({last})`',
  'close-called': 'The test calls `close()`',
  'close-resolves': '`close()` resolves',
  'arguments-changed': 'The test changes the object that it passed to `save`. The object is now {changes}',
  'result-changed': 'The test changes the object `saved`',

  // The store
  'writes-key': 'writes the key "{key}"',
  'overwrites-key': 'overwrites the key "{key}"',
  'deletes-key': 'deletes the key "{key}"',
  'key-changed': 'Your code {action}',
  'key-synced': 'Your code {action} with a sync',
  'key-unsynced': 'Your code {action}. This change is not synced yet',
  'sync-ends': 'A sync ends. All writes so far are durable',
  'old-sync-ends':
    'A sync ends that began before the last write. It makes only the writes up to the key "{key}" durable',
  'batch-fails-full': 'Your call of `store.batch` fails, because the disk is full. Its data is cut off or missing',
  'batch-fails': 'Your call of `store.batch` fails with a disk error',
  'space-again': 'The disk has free space again',
  'disk-fails': 'From now on, every write and every sync fails',
  'reading-fails': 'The disk reports an error at read number {count}, and at all later reads',

  // Restarts and crashes
  restart: 'The process restarts',
  killed: 'The process is killed and restarts. The unsynced data is still in the store',
  'power-fails': 'The process crashes in a power failure. Only synced data survives',
  'nothing-lost': 'The process crashes in a power failure. All writes so far survive',
  'last-operation-lost': 'The process crashes in a power failure. The last write is lost',
  'last-operations-lost': 'The process crashes in a power failure. The last {count} operations on the store are lost',
  'torn-empty': 'The process crashes during the write of the key "{key}". Its value is now an empty string',
  'torn-value':
    'The process crashes during the write of the key "{key}". Its value is cut off after character {length}',
  'torn-with-nulls':
    'The process crashes during the write of the key "{key}". Its value keeps its length, but now ends in null characters',

  // Damage
  'key-removed': 'The test removes the key "{key}" from the store',
  'value-emptied': 'The test replaces the value of the key "{key}" with an empty string',
  'value-cut-off': 'The test cuts off the value of the key "{key}" after character {length}',
  'value-zeroed': 'The test fills the second half of the value of the key "{key}" with null characters',
  'character-changed':
    'In the value of the key "{key}", the test changes character {place} from "{before}" to "{after}"',
  'characters-swapped': 'In the value of the key "{key}", the test swaps characters {place} and {next}',
} as const;
