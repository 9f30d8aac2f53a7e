/** The messages about mistakes in stage 06, in English. They count saves from 1, as the list of events does. */
import type { MistakeTexts } from '../../../texts/texts.ts';

const compareRecords = 'Compare the keys and values that `save` writes with the changes that `open` applies.';

/** What a scenario did before `open` returned wrong data. */
const topics = {
  empty: {
    situation: 'The store was empty.',
    reason: 'because nothing was saved',
    hint: 'Does `open` start with a new, empty object each time?',
  },
  values: {
    situation: 'The test saved data and restarted the process.',
    hint: 'Is each save encoded and written under its own key? Does `open` decode each record, and skip none?',
  },
  lists: {
    situation: 'The test saved changes to a list and restarted the process.',
    hint: 'Does each change reach `applyChanges` once, in the order of the saves?',
  },
  many: {
    situation: 'The test made many saves and restarted the process.',
    hint: 'Does `open` apply every save, in order? The store sorts keys as texts, so 10 comes before 9.',
  },
  restarts: {
    situation: 'The test saved data and restarted the process.',
    hint: 'Does `open` skip a record? If so, which values does its condition compare?',
  },
  recovered: {
    situation: 'After a crash or a disk error, the test opened the log and saved once more. Then the power failed.',
    hint: 'What did the first failure leave in the store? Which key does the next save get, and does `open` apply that record?',
  },
  order: {
    situation:
      'The test called `save` without waiting for the disk. When all saves had resolved, the process restarted.',
    reason: 'because saves take effect in the order of their calls',
    hint: 'Is every save written once, and applied in the order of the calls?',
  },
  closed: {
    situation: 'The test closed the log and restarted the process.',
    reason: 'because the log stores every save before `close`, and no save after it',
    hint: 'After `close`, does `save` throw before it adds to `waiting`? Is each earlier save still written?',
  },
  copy: {
    situation:
      'The test called `save`, and changed the passed data right after the call. Later, the process restarted.',
    reason: 'because `save` must store the data as it was during the call',
    hint: 'Does `save` call `encode` before its first `await`? Does `open` apply every save?',
  },
  reused: {
    situation: 'The test saved an object, changed it, and saved the same object again. Then the process restarted.',
    hint: 'Does `open` start with a new, empty object? Does each `save` encode its whole argument?',
  },
  result: {
    situation: 'The test changed the object `saved`, and made more saves. Then the process restarted.',
    reason: 'because only `save` may change the stored data',
    hint: 'Does `open` use `applyChanges`? Does `save` use `saved`, which belongs to the caller?',
  },
  busy: {
    situation: 'The test called `save` while the store was still writing an earlier save. Then the process restarted.',
    hint: 'Is a save that arrives during a batch written too, without overwriting another one?',
  },
  'two-logs': {
    situation:
      'Two logs were open at the same time, each on its own store. The test saved data in both, and opened one of them again.',
    reason: 'because each log contains exactly its own saves',
    hint: 'Is every variable declared inside `open`? Otherwise, both logs share it.',
  },
};

export type DataTopic = keyof typeof topics;

/** Null stands for a value that does not exist. */
export type Difference = { path: string; found: string | null; expected: string | null };

const dataWith = (path: string, value: string | null): string =>
  value === null ? `data without \`${path}\`` : `data in which \`${path}\` is ${value}`;

const expectedData = ({ path, expected }: Difference): string =>
  `\`${path}\` ${expected === null ? 'does not exist' : `is ${expected}`}`;

const overwrote = (key: string): string =>
  `After a restart, your code wrote the key "${key}" again. This overwrote a record of the earlier process. The next`;

const openHints = {
  json: 'Is each text that `open` decodes the result of exactly one `encode`, with nothing before or after it?',
  list: 'Does each save use up its key before its first `await`? Does `open` apply each record once, in order?',
  own: 'Which line throws this error, and with which values? `open` must ignore a torn last record. Does your code skip a key, or write after a torn record or a failed batch?',
};

/** Returns what threw the error. A stored grade can contain the older message of `applyChanges`, "Cannot save the tail". */
export const openError = (error: string): keyof typeof openHints =>
  error.startsWith('SyntaxError') ? 'json' : /^Cannot (change the list|save the tail)/.test(error) ? 'list' : 'own';

export const mistakes = {
  // Calls that fail or never end
  'wrong-result-of-open': ({ result }: { result: string }) => ({
    found: `\`open\` returned ${result}.`,
    expected: '`open` returns an object with `saved`, `save` and `close`.',
    hint: 'Does each `return` of `open` give an object like the one in step 1?',
  }),
  'no-plain-data': ({ path }: { path: string }) => ({
    found: `\`open\` returned a value that is not plain data. Look at \`${path}\`.`,
    expected: 'the data has only objects, arrays, strings, numbers, booleans and null.',
    hint: 'Which line puts this value there?',
  }),
  'open-failed': ({ error }: { error: string }) => ({
    found: `The store contained only data that your code had written. But \`open\` failed with the error "${error}".`,
    expected: '`open` succeeds. The mistake can be in what your code writes, or in how it reads.',
    hint: openHints[openError(error)],
  }),
  'invalid-value-used': ({ error }: { error: string }) => ({
    found: `\`open\` used a value from the store that was not valid. This caused the error "${error.replaceAll('\0', '␀')}".`,
    expected: '`open` checks each record before it decodes the record. A damaged record can contain any text.',
    hint: 'Does `open` compare each stored checksum with the `checksum` of the whole text? If they differ, does `open` still decode the text?',
  }),
  'open-hangs': () => ({
    found: 'The store had finished all its work, but `open` was still waiting.',
    expected: '`open` returns when it has read the saved data.',
    hint: 'Which promise does `open` wait for, and which line settles it?',
  }),
  'save-failed': ({ save, error }: { save: number; error: string }) => ({
    found: `Save ${save} failed with the error "${error}". But the store had reported no error.`,
    expected: `save ${save} resolves.`,
    hint: 'Which line throws this error, and with which values?',
  }),
  'argument-changed': () => ({
    found: '`save` changes the object that it receives as its argument.',
    expected: '`save` only reads its argument, because the caller still uses this data.',
    hint: 'Where does your code assign to a field of the argument, or change one of its lists? Change a copy instead.',
  }),
  'save-hangs': ({ save, hasFailed }: { save: number; hasFailed?: boolean }) => ({
    found: `${hasFailed ? 'A call of `store.batch` failed' : 'The store had finished all its work'}. Save ${save} never resolved and never failed.`,
    expected: `save ${save} ${hasFailed ? 'fails if its data cannot be written' : 'resolves when its batch has ended'}. Otherwise, its caller waits forever.`,
    hint: `Follow the promise that this \`save\` returned. Which line ${hasFailed ? 'rejects' : 'resolves'} it?`,
  }),
  'endless-writes': ({ steps }: { steps: number }) => ({
    found: `The disk finished ${steps} writes and syncs. But your code still started new ones.`,
    expected: 'your code needs a few writes for each save, and then stops.',
    hint: 'Which part of your code writes again and again? What should end it?',
  }),

  // close
  'close-failed': ({ error }: { error: string }) => ({
    found: `\`close\` failed with the error "${error}".`,
    expected: '`close` never fails. If a save failed, the caller of `save` already has the error.',
    hint: 'Which promise does `close` wait for? If a save has failed, this promise may be rejected too.',
  }),
  'close-hangs': () => ({
    found: 'The store had finished all its work. But a call of `close` never resolved.',
    expected: 'every call of `close` resolves when every earlier save has resolved or failed.',
    hint: 'Which promise does `close` wait for? Is it also settled if a save has failed, or if `close` is called twice?',
  }),
  'closed-too-early': ({ save }: { save: number }) => ({
    found: `Save ${save} was still running. But a call of \`close\` already resolved.`,
    expected: 'every call of `close` waits for all earlier saves, because the process may end right after `close`.',
    hint: 'Which promise does `close` wait for? Does it include the saves whose write has not begun? Does a second call of `close` wait too?',
  }),
  'save-dropped-by-close': () => ({
    found: 'Save 1 was running, and the test called `close`. Save 1 did not resolve.',
    expected: 'save 1 resolves, because it began before `close`.',
    hint: 'Only a save that is called after `close` may fail. Which line stops this one? Is every variable declared inside `open`?',
  }),
  'saved-after-close': ({ save }: { save: number }) => ({
    found: `The test called \`close\`, and then began save ${save}. This save did not fail.`,
    expected: `save ${save} fails, because the log accepts no saves after the call of \`close\`.`,
    hint: 'Does `close` mark the log as closed before it waits? Does `save` check this before anything else, and throw an error?',
  }),
  'other-log-closed': () => ({
    found:
      'Two logs were open, each on its own store. The test closed the second log. After that, a save in the first log did not resolve.',
    expected: 'the save resolves, because the first log is still open.',
    hint: 'Is every variable declared inside `open`? Otherwise, both logs share it.',
  }),

  // Data that is found when the log is opened
  'restored-data-differs': (values: Difference & { topic: DataTopic; overwritten?: string }) => {
    const { situation, reason, hint } = {
      reason: 'because `open` must return exactly what was saved',
      ...topics[values.topic],
    };
    return {
      found: `${values.overwritten === undefined ? situation : overwrote(values.overwritten)} \`open\` returned ${dataWith(values.path, values.found)}.`,
      expected: `${expectedData(values)}, ${reason}.`,
      hint: values.overwritten
        ? 'Does `open` count every record, so that the next save gets the first free key?'
        : `${values.topic === 'empty' ? '' : `${compareRecords} `}${hint}`,
      suspect: /^(order|busy|copy|reused|closed)$/.test(values.topic) ? 'save' : 'open',
    };
  },
  'opened-data-changed': ({ path, found, expected }: Difference) => ({
    found: `After a crash, \`open\` returned ${dataWith(path, expected)}. Then the power failed. The next \`open\` returned ${dataWith(path, found)}.`,
    expected:
      'both calls of `open` return the same data. `open` must make its data durable before it returns, because the node acts on this data.',
    hint: 'A killed process can leave unsynced data. Does `open` always wait for a sync before it returns, and fail if this sync fails?',
  }),
  'resolved-save-lost': (values: Difference & { save: number; wasSynced?: boolean }) => ({
    found: `Save ${values.save} resolved. Later, the process crashed and restarted. \`open\` returned ${dataWith(values.path, values.found)}.`,
    expected: `${expectedData(values)}, as after save ${values.save}. Once a save has resolved, its data must survive every crash.${values.path.includes('votedFor') ? ' Otherwise, a crash can erase a vote, so the node can vote again, and the term can have two leaders.' : ''}`,
    ...(values.wasSynced
      ? {
          hint: `${compareRecords} Is save ${values.save} still in the store after the crash? If so, why does \`open\` not return it?`,
        }
      : {
          hint: 'Does the batch that writes this save have `{ sync: true }` as its second argument? Does `save` always wait for that batch?',
          suspect: 'save',
        }),
  }),
  'incomplete-saves': ({ restored, possible }: { restored: string; possible: readonly SavedState[] }) => ({
    found: `The process crashed while your code was saving. After the restart, \`open\` returned ${restored}. This data is not the result of complete saves.`,
    expected: `\`open\` returns ${possible.map(({ save, data }) => `${data} (the data ${save === 0 ? 'before save 1' : `after save ${save}`})`).join(' or ')}. A crash may lose the newest saves, but never only a part of a save.`,
    hint: `${compareRecords} Which save is missing, or only partly there? A crash can keep some of the writes that are not synced, and lose the others.`,
  }),
  'returned-data-changed': ({ path }: { path: string }) => ({
    found: `\`open\` returned the object \`saved\`. During a later save, your code changed \`${path}\` in this object.`,
    expected: 'your code leaves `saved` unchanged, because this object belongs to the caller.',
    hint: 'Does your code still use an object after `open` has returned it?',
  }),
  'wrong-data-after-full-disk': ({ restored, expected }: { restored: string; expected: string }) => ({
    found: `A call of \`store.batch\` failed. After the restart, \`open\` returned ${restored}.`,
    expected: `\`open\` returns ${expected}, the result of the saves that resolved. A save may resolve only if its data is durable.`,
    hint: 'Does a save fail if its `store.batch` fails? May a later save still resolve after that?',
    suspect: 'save',
  }),

  // Damaged data and a full disk
  'damage-accepted': ({ key, isMissing }: { key: string; isMissing: boolean }) => ({
    found: `The test ${isMissing ? 'removed' : 'damaged the value of'} the key "${key}". This key was already durable before the last save. But \`open\` returned without an error.`,
    expected:
      '`open` throws an `Error`, because durable data is lost. `open` may ignore damage only in the last write.',
    hint: isMissing
      ? 'Does `open` throw for each key that is not the next number, also if its record is bad?'
      : 'Does `open` compare every whole value with its `checksum`? What does it do if a value is wrong, and more keys follow?',
  }),
  'read-error-ignored': ({ restored }: { restored: string }) => ({
    found: `\`open\` read from the store, and the read failed. But \`open\` continued, and returned ${restored}.`,
    expected: '`open` fails too, because it could not read all saved data.',
    hint: 'Which part of your code handles an error of `get` or `iterator`? What does it return then?',
  }),
  'unclear-error': ({ error }: { error: string }) => ({
    found: `The test damaged durable data. \`open\` failed with the error "${error}".`,
    expected: '`open` throws an `Error` with a whole sentence that describes the damage.',
    hint: 'Do you throw `new Error(…)`, and is its message a sentence that names the damaged record?',
  }),
  'damaged-store-changed': () => ({
    found: 'The test damaged durable data, and `open` correctly failed. But `open` also changed the store.',
    expected: '`open` leaves a damaged store unchanged, so that a person can still repair it.',
    hint: 'Does your code delete or write something before it has checked all data?',
  }),

  // Costs
  'too-many-syncs': ({
    saves,
    syncs,
    most,
    calls,
  }: Record<'saves' | 'syncs' | 'most', number> & { calls: SavePattern }) => ({
    found: `${savePatterns[calls](saves)} Your code needed ${syncs} syncs for them.`,
    expected: `your code needs at most ${most} syncs. A sync is slow, so all waiting saves must share the next sync.`,
    hint: 'Which lines call `store.batch`? Does each batch wait for the previous one, and then write all of `waiting`?',
  }),
  'save-postponed': ({ save, later }: { save: number; later: number }) => ({
    found: `The test began save ${save}, and then ${later} more saves. The disk was working all this time. But save ${save} had still not resolved.`,
    expected: `save ${save} resolves as soon as its own data is synced. It must not wait for later saves.`,
    hint: 'After the batch of this save has ended, what does the save wait for before it resolves?',
  }),
  'writes-too-much': ({ saves, size, length, written, most }: WriteCost) => ({
    found: `The log had ${length} entries. Then the test made ${saves} small saves, with ${size} characters in total. For these saves, your code wrote ${written} characters to the store.`,
    expected: `your code writes at most ${most} characters. A save must write only its changes, not the old data.`,
  }),
  'reads-too-much': ({ read, size, most }: { read: number; size: number; most: number }) => ({
    found: `The store contained ${size} values. \`open\` made ${read} reads.`,
    expected: `\`open\` makes at most ${most} reads. It is enough to read each value once or twice.`,
    hint: 'How often does `open` go through the whole store?',
  }),
} satisfies MistakeTexts;

const savePatterns = {
  'at-once': (saves: number) => `The test called \`save\` ${saves} times without waiting.`,
  'during-a-sync': (saves: number) => `The test made ${saves} saves. All but the first began during the first sync.`,
  'many-callers': (saves: number) =>
    `40 callers made ${saves} saves in total. About 40 saves were waiting at any time.`,
};

export type SavePattern = keyof typeof savePatterns;

/** The data after save number `save`, or before the first save if `save` is 0. */
interface SavedState {
  save: number;
  data: string;
}

type WriteCost = Record<'saves' | 'size' | 'length' | 'written' | 'most', number>;
