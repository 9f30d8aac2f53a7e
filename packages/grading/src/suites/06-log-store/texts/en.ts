/** All texts of stage 06 in English. `mistakes.en.ts` defines the ids of its mistakes and the values in their texts. */
import type { StageTexts } from '../../../texts/texts.ts';
import { events } from './events.en.ts';
import { mistakes } from './mistakes.en.ts';

export const en = {
  title: 'Log store',
  milestones: {
    'save-and-restore': {
      title: 'Saved data is there when the log is opened again',
      rule: 'Raft Figure 2: persistent state on all servers',
      hints: [
        'The store contains texts, sorted by their keys. Which key does each save get, so that `open` can read the saves in order?',
        'Each save becomes one record with the next number as its key. The saved data is the result of all records, applied in order.',
        'Before the first `await` of `save`, call `encode`, take the next key, and increase your counter. In `open`, begin with a new object, and apply each decoded value to it. Continue with the key after the last one. Declare all variables inside `open`, because several logs can be open.',
      ],
    },
    'list-tails': {
      title: 'Many saves, removed fields and changed lists are restored',
      rule: 'Step 1: `open` applies every save, in order',
      hints: [
        'The change `{ from: 2, items: [entry] }` describes the whole list from position 2 on. Which old items stay?',
        'Each save needs its own key, also if it begins before the previous one has ended. The keys must sort in the order of the saves, and a record must also name the fields that its save removes.',
        'Give all keys the same length. Before the first `await` of `save`, take the next key, increase your counter, and call the `encode` of step 1. In `open`, read each change with `decode`, and pass it to `applyChanges`.',
      ],
    },
    durable: {
      title: 'Each tested save survives a power failure',
      rule: 'Raft Figure 2: state is on stable storage before a server responds',
      hints: [
        'A batch that has finished can be read. When is it also durable? Read the comment at `batch` in `ordered-store.ts`.',
        'A sync makes only those operations durable that were done before it. Is your data among them?',
        'Write the batch with `{ sync: true }`, and resolve the save only after this batch has resolved.',
      ],
    },
    'save-order': {
      title: 'Saves take effect in the order of their calls',
      rule: 'Step 2: saves keep their order',
      hints: [
        'The store can finish two running batches in any order. What decides the order in which `open` applies their saves?',
        'A caller can call `save` three times without waiting. `open` reads the records in the order of their keys, so each call must take its place at once.',
        'Encode the changes, and give them their place before the first `await` of `save`: the next key, or from step 3 on the end of `waiting`.',
      ],
    },
    'group-commit': {
      title: 'Saves that are called at the same time share a sync',
      rule: 'Step 3: waiting saves share a sync; Raft dissertation §10.2.2',
      hints: [
        'More saves arrive while the disk is busy. Which event can all of them wait for?',
        'All saves that wait during a batch belong in the next record, one per line. None of them is durable before the batch of that record has ended.',
        'Add each save to `waiting`. If it is the first one there, schedule a batch with `durable = durable.then(flush)`. After that, every save waits for `durable`. In `flush`, take the next key for each record. In `open`, decode each line of a record.',
      ],
    },
    close: {
      title: 'close waits for all running saves and accepts no new ones',
      rule: 'Step 4: `close` waits for earlier saves, and later saves fail',
      hints: [
        'When `close` is called, some saves are being written and others are waiting. Which promise must settle last?',
        'The last save ends after all earlier ones, so `close` can wait for it. If that save fails, its own caller gets the error, and `close` does not.',
        'In `close`, set a flag that makes each later `save` reject. Then wait for the pending saves, and ignore their errors.',
      ],
    },
    'all-or-nothing': {
      title: 'Each tested crash keeps all of a save or none of it',
      rule: 'Step 5: `open` restores a whole save or none of it',
      hints: [
        'This test tears no record, but a crash can lose the last writes. Does `open` apply each record that is left?',
        'A save survives as a whole if it is in one record, and `open` accepts that record. Look at the stored checksum, and at the one that you compare it with. For a complete record, they must be equal.',
        'Keep each save in one record, and run one batch at a time. When you write and when you read, calculate the checksum from the same text, and pad it to eight digits. Decode only the text after these digits.',
      ],
    },
    'torn-tail': {
      title: 'A torn last write is recognized and ignored',
      rule: 'Step 5: `open` ignores a torn record',
      hints: [
        'After a crash, the last value can be cut off. Or it has the right length, but its end is filled with null characters (`\\0`). What can you store with each value to recognize both cases?',
        'The stored checksum of a torn record differs from the checksum of its text. Such a record counts as never written, but all records before it stay valid.',
        'Store a checksum with each value. In `open`, ignore the last value if its checksum is wrong, and give its key to the next record.',
      ],
    },
    'damaged-middle': {
      title: 'Damaged data is reported, and the store stays as it is',
      rule: 'Step 6: `open` refuses a damaged log',
      hints: [
        'A crash can only tear the last write. How does `open` notice that a damaged or missing value was not the last one?',
        'The keys are consecutive numbers, so a gap shows a missing record. A damaged record that another one follows was already durable.',
        'Read all records before `open` changes the store, and do not catch a failed read. If a key is not the next number, or if any record follows a bad one, throw an `Error` with a sentence that describes the damage. Still ignore a bad last record.',
      ],
    },
    'disk-full': {
      title: 'When the disk is full, the save fails and durable data stays',
      rule: 'Step 7: a save rejects if the disk is full',
      hints: [
        'A batch that failed can leave a torn value in the store. What happens if the next save is written after it?',
        '`open` accepts a torn value only at the end of the log. So nothing may follow it, and it is correct to reject all later saves.',
        'When a write fails, reject its saves and all later ones. Write nothing after a value that may be torn.',
      ],
    },
    'large-log': {
      title: 'A save writes only its changes, however long the log is',
      rule: 'Step 7: a long log stays cheap and correct',
      hints: [
        'One entry is added to a log of 10,000 entries. Does your code write old entries or unchanged fields again?',
        'The old entries are already in the store, so a record needs only the new one. With this many records, their keys must also sort correctly as texts.',
        'Write only the changes of each save. Pad the keys with zeros to the same length. Keep the next key in a variable, and read the store only once, in `open`.',
      ],
    },
    'crash-again': {
      title: 'Data that `open` returned after a restart survives the next crash',
      rule: 'Step 7: `open` returns only durable data',
      hints: [
        'A process was killed while it saved its vote. The next process reads this vote and acts on it. Is the vote durable?',
        'Compare in `ordered-store.ts` what remains after a killed process and after a power failure.',
        'Before `open` returns, always wait for a batch with `{ sync: true }`, even an empty one. If this batch fails, let `open` fail.',
      ],
    },
  },
  mistakes,
  events,
} satisfies StageTexts;
