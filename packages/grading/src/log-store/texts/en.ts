/** All texts of stage 06 in English. `mistakes.en.ts` defines the ids of its mistakes and the values in their texts. */
import type { StageTexts } from '../../texts/texts.ts';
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
        'How does a save become a text? Try it with `null`, an empty list and a field that is removed.',
        'After a restart, `open` finds the keys of earlier processes. Which key does the next save get?',
      ],
    },
    'list-tails': {
      title: 'A save can extend a list, replace its end or remove its end',
      rule: 'Raft §5.3; Figure 2, AppendEntries RPC, receiver 3 and 4',
      hints: [
        'The change `{ from: 2, items: [entry] }` describes the whole list from position 2 on. Which old items stay?',
        'Two functions of `@weekend/protocol` work with such changes. The task names them.',
        'Write down the list before the save, the change, and the expected list after the save. At which position does your list differ?',
      ],
    },
    durable: {
      title: 'A successful save survives a power failure',
      rule: 'Raft Figure 2: state is on stable storage before a server responds',
      hints: [
        'A batch that has finished can be read. When is it also durable? Read the comment at `batch` in `ordered-store.ts`.',
        'A sync makes only those operations durable that were done before it. Is your data among them?',
        'In the events, find the line where the save resolves. Was its data written and synced before this line?',
      ],
    },
    'save-order': {
      title: 'Saves take effect in the order of their calls',
      rule: 'README, rule 3: in order',
      hints: [
        'The store can finish two running batches in any order. How many batches does your code run at the same time?',
        'A caller can call `save` three times without waiting. When does your code decide on the order of these saves?',
        'Compare the order of the calls in the events with the order of the writes. Where do they first differ?',
      ],
    },
    'group-commit': {
      title: 'Saves that are called at the same time share a sync',
      rule: 'README, rule 5: few syncs; Raft dissertation §10.2.1',
      hints: [
        'More saves arrive while the disk is busy. Which event can all of them wait for?',
        'One sync is enough for any number of saves. Which part of your code starts it, and with which saves?',
        'When a sync ends, which saves does your code resolve? Was their data written before this sync began?',
      ],
    },
    close: {
      title: 'close waits for all running saves and accepts no new ones',
      rule: 'The comment at `close` in `log-store.ts`',
      hints: [
        'When `close` is called, some saves are being written and others are waiting. Which promise must settle last?',
        'A save that fails reports the error to its own caller. What does `close` do then?',
        'What should `save` do after `close` was called, and what should a second `close` do?',
      ],
    },
    'all-or-nothing': {
      title: 'After a crash, a save exists completely or not at all',
      rule: 'README, rules 2 to 4',
      hints: [
        'A crash can keep the first operation of a batch and lose the second. How does `open` notice that one is missing?',
        'How many operations does your code need for one save? What would be different with a single one?',
        'Compare the store after the crash with the store after a complete save. Which difference does `open` check?',
      ],
    },
    'torn-tail': {
      title: 'A torn last write is recognized and ignored',
      rule: 'README, rule 4: `open` ignores a torn value',
      hints: [
        'After a crash, the last value can be cut off and still be valid JSON. Or it has the right length, but its end is filled with null characters (`\\0`). What can you store with each value to recognize both cases?',
        'The task lists three functions that help you. Which of them recognizes a damaged text?',
        '`open` has ignored a torn value. Which key does the next save get, and what does the next `open` find there?',
      ],
    },
    'damaged-middle': {
      title: 'Damaged data is reported, and the store stays as it is',
      rule: 'README, rule 10: damage is refused',
      hints: [
        'A crash can only tear the last write. How does `open` notice that a damaged or missing value was not the last one?',
        'What could happen in an election if a node started without its saved vote?',
        'At which point does `open` change the store? Has it checked all data by then?',
      ],
    },
    'disk-full': {
      title: 'When the disk is full, the save fails and durable data stays',
      rule: 'README, rule 8: errors are reported',
      hints: [
        'A batch that failed can leave a torn value in the store. What happens if the next save is written after it?',
        'After an error, must later saves succeed? Read rule 8 again.',
        'List the saves that succeeded. Which of them does the next `open` not find?',
      ],
    },
    'large-log': {
      title: 'A save writes only its changes, however long the log is',
      rule: 'README, rule 6: only what changed',
      hints: [
        'One entry is added to a log of 10,000 entries. How much does your code write to the store?',
        'Keys are compared as texts. Which comes first, 9 or 10?',
        'How does your code find the next free key, and how often does `open` read each value?',
      ],
    },
    'crash-again': {
      title: 'Data that `open` returned after a restart survives the next crash',
      rule: 'README, rule 9: `open` returns durable data',
      hints: [
        'A process was killed while it saved its vote. The next process reads this vote and acts on it. Is the vote durable?',
        'Compare in `ordered-store.ts` what remains after a killed process and after a power failure.',
        'Which operation makes everything durable that is already in the store? Can it fail?',
      ],
    },
  },
  mistakes,
  events,
} satisfies StageTexts;
