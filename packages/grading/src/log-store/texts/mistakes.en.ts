/**
 * The messages about mistakes in stage 06, in English. They count saves from 1, as the list of events does, and write
 * saved data as short JSON.
 */
import type { MistakeTexts } from '../../texts/texts.ts';

const dataHints = {
  saves: {},
  opened: {},
  values: {
    hint: 'Find this field in the events. Does the store contain its last change? Does `open` read it unchanged, and in the right order?',
  },
  order: {
    hint: 'Compare the calls with the batches in the events. Is every save written, in the order of the calls?',
  },
  closed: { hint: 'Is every save written that was called before `close`, and none that was called after it?' },
  copy: { hint: 'The caller changes its objects after the call. Does your code still use one of them then?' },
  'two-logs': { hint: 'Two logs are open. Which of your variables is declared outside `open`?' },
};

export type DataTopic = keyof typeof dataHints;

export const mistakes = {
  // Calls that fail or never end
  'wrong-result-of-open': ({ result }: { result: string }) => ({
    found: `\`open\` returned ${result}.`,
    expected: 'an object with `saved`, `save` and `close`.',
    hint: 'Compare the object that `open` returns with the interface `OpenedLog` in `log-store.ts`.',
  }),
  'no-plain-data': ({ path }: { path: string }) => ({
    found: `\`open\` returned a value that is not plain data. Look at \`${path}\`.`,
    expected: 'only objects, arrays, strings, numbers, booleans and null.',
    hint: 'Which kind of value is there: a `Map`, a `Set`, a date? The saved data contained only what JSON can represent.',
  }),
  'open-failed': ({ error }: { error: string }) => ({
    found: `\`open\` failed with the error "${error}".`,
    expected:
      'the log opens, because this store contains only what your code wrote before a restart, a crash or a full disk.',
    hint: 'Which keys and values cause this error? Should `open` accept them, or should `save` never have written them?',
  }),
  'invalid-value-used': ({ error }: { error: string }) => ({
    found: `\`open\` used a damaged value, and failed with "${error}".`,
    expected:
      '`open` checks the checksum first. If an earlier record than the last is damaged, it throws an `Error` that says so.',
    hint: 'Do you verify a `checksum` of the whole text of every value before you parse it? Do you parse exactly the text that `save` encoded?',
  }),
  'open-hangs': () => ({
    found: '`open` does not settle, although the store has finished all its work.',
    expected: 'it settles when it has read the saved data.',
    hint: 'Which promise does `open` wait for, and which line of your code settles it?',
  }),
  'save-failed': ({ save, error }: { save: number; error: string }) => ({
    found: `Save ${save} failed with the error "${error}", although the store reported no error.`,
    expected: 'the save succeeds.',
    hint: 'Search for this error in your code. Which save does your code refuse there, and why?',
  }),
  'save-hangs': ({ save }: { save: number }) => ({
    found: `Save ${save} does not settle, although the store has finished all its work.`,
    expected: 'it settles when its data is durable.',
    hint: 'Follow the promise that `save` returned. Which line of your code resolves it?',
  }),
  'endless-writes': ({ steps }: { steps: number }) => ({
    found: `After ${steps} steps of the disk, your code still starts new operations.`,
    expected: 'a few operations for each save, and none after the last save has finished.',
    hint: 'Which part of your code writes again and again? What should end it?',
  }),

  // close
  'close-failed': ({ error }: { error: string }) => ({
    found: `\`close\` failed with the error "${error}".`,
    expected: '`close` never fails. If a save failed, the caller of `save` already has the error.',
    hint: 'Which promise does `close` wait for? If a save has failed, this promise may be rejected too.',
  }),
  'close-hangs': () => ({
    found: '`close` does not settle, although no save is running.',
    expected: 'it settles when every earlier save has succeeded or failed.',
    hint: 'Which promise does `close` wait for? Is it also settled if a save has failed, or if there was none?',
  }),
  'repeated-close-hangs': () => ({
    found: '`close` was called more than once, but not every call settled.',
    expected: 'every call settles, also when the log is already closed.',
    hint: 'What is different for your code when `close` is called again?',
  }),
  'closed-too-early': ({ save }: { save: number }) => ({
    found: `\`close\` settled while save ${save} was still being written.`,
    expected: '`close` waits for all earlier saves, because the process may end right after that.',
    hint: '`close` can be called twice. Does each call wait for all saves, also those that still wait for the disk?',
  }),
  'save-dropped-by-close': () => ({
    found: '`close` was called while save 1 was being written, and save 1 did not succeed.',
    expected: 'save 1 succeeds, and then `close` settles.',
  }),
  'saved-after-close': ({ save }: { save: number }) => ({
    found: `Save ${save} was called after \`close\`, but it did not fail.`,
    expected: 'it fails, because the log is closed.',
    hint: 'Does `close` mark the log as closed before it waits? Does `save` check this before anything else?',
  }),

  // Data that is found when the log is opened
  'value-differs': ({
    path,
    found,
    expected,
    topic,
  }: Record<'path' | 'found' | 'expected', string> & { topic: DataTopic }) => ({
    found: `When the log was opened again, \`${path}\` was ${found}.`,
    expected: `${expected}, ${topic === 'opened' ? 'because the previous `open` returned this' : 'the result of all accepted saves'}.`,
    ...dataHints[topic],
  }),
  'successful-save-lost': ({ restored, first, last }: { restored: string; first: number; last: number }) => ({
    found: `${first === last ? `Save ${last} succeeded, but its data is` : `Save ${last} succeeded, but the data of saves ${first} to ${last} is`} missing after the restart. \`open\` returned ${restored}.`,
    expected: 'all data up to the last successful save, because the node may already have acted on it.',
    hint: 'Find this save in the events. Was its data written and then synced before it succeeded? Did a later write overwrite it?',
  }),
  'incomplete-saves': ({ restored, possible }: { restored: string; possible: readonly SavedState[] }) => ({
    found: `After the crash, \`open\` returned data that matches no complete save: ${restored}.`,
    expected: `${possible.map(({ save, data }) => `${data} (${save === 0 ? 'before the first save' : `after save ${save}`})`).join(' or ')}.`,
    hint: 'Is one save written in several operations or batches? How does `open` notice that a crash kept only some of them?',
  }),
  'returned-data-changed': ({ path }: { path: string }) => ({
    found: `\`open\` returned \`${path}\` to the caller, and a later save changed it.`,
    expected: 'the returned data stays as it is, because it belongs to the caller.',
    hint: 'Does your code still use an object after `open` has returned it?',
  }),
  'wrong-data-after-full-disk': ({ restored, expected }: { restored: string; expected: string }) => ({
    found: `A write to the disk failed. Then \`open\` returned ${restored}.`,
    expected: `${expected}, the result of all successful saves. Saves that failed may be there too, but only as a whole.`,
    hint: 'Can a save resolve although its batch failed or was never written? Can it follow a torn value, or a failed save that it needs?',
  }),

  // Damaged data and a full disk
  'damage-ignored': ({ restored }: { restored: string }) => ({
    found: `Durable data was damaged or removed, but \`open\` returned ${restored}.`,
    expected: '`open` fails and says what is wrong. A node that has lost its vote could vote twice in a term.',
    hint: 'Only the last write can be torn. Does `open` fail for every other value that is missing, or that differs from its `checksum`?',
  }),
  'read-error-ignored': ({ restored }: { restored: string }) => ({
    found: `The store reported an error while \`open\` was reading, but \`open\` returned ${restored}.`,
    expected: '`open` fails too, because it does not know all saved data. A node without its vote could vote twice.',
    hint: 'Which part of your code handles an error of `get` or `iterator`? What does it return then?',
  }),
  'unclear-error': ({ error }: { error: string }) => ({
    found: `Durable data was damaged, and \`open\` failed with the error "${error}".`,
    expected: 'an `Error` with a whole sentence that says what is wrong.',
    hint: 'Which record is damaged? What does a person need to know to find it?',
  }),
  'damaged-store-changed': () => ({
    found: '`open` refused a damaged store, but it also changed the data in it.',
    expected: 'the store stays as it is, so that a person can still examine or repair it.',
    hint: 'Does your code delete or write something before it has checked all data?',
  }),
  'save-hangs-on-full-disk': ({ save }: { save: number }) => ({
    found: `A write to the disk failed, and save ${save} neither succeeds nor fails.`,
    expected: 'it fails, so that the caller knows that its data may be missing after a restart.',
    hint: 'Some saves wait for a batch that fails. Which line of your code rejects their promises?',
  }),

  // Costs
  'too-many-syncs': ({
    saves,
    syncs,
    most,
    calls,
  }: {
    saves: number;
    syncs: number;
    most: number;
    calls: SavePattern;
  }) => ({
    found: `${savePatterns[calls](saves)} Your code needed ${syncs} syncs for them.`,
    expected: `at most ${most} syncs. A sync is slow, so all saves that are waiting share the next one.`,
  }),
  'save-postponed': ({ save, later }: { save: number; later: number }) => ({
    found: `Save ${save} has not settled, although the disk kept working while ${later} more saves were called.`,
    expected: 'it settles after the sync that made it durable, without waiting for later saves.',
    hint: 'When does your code resolve a save: after its own sync, or when no other save is left?',
  }),
  'writes-too-much': ({ saves, size, length, written, most }: WriteCost) => ({
    found: `On a log of ${length} entries, ${saves} saves with ${size} characters in total wrote ${written} characters to the store.`,
    expected: `at most ${most} characters, because a save writes only what changed.`,
  }),
  'reads-too-much': ({ read, size, most }: { read: number; size: number; most: number }) => ({
    found: `The store contains ${size} values, but \`open\` read ${read}.`,
    expected: `at most ${most}. It is enough to read each value once or twice.`,
    hint: 'How often does `open` go through the whole store?',
  }),
} satisfies MistakeTexts;

const savePatterns = {
  'at-once': (saves: number) => `${saves} saves were called at the same time.`,
  'during-a-sync': (saves: number) => `${saves} saves were called, all but the first during the first sync.`,
  'many-callers': (saves: number) => `40 callers made ${saves} saves, each caller one after the other.`,
};

export type SavePattern = keyof typeof savePatterns;

/** The data after save number `save`, or before the first save if `save` is 0. */
interface SavedState {
  save: number;
  data: string;
}

interface WriteCost {
  saves: number;
  size: number;
  length: number;
  written: number;
  most: number;
}
