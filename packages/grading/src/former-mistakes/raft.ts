/** The released mistakes of stages 03 to 05, 07 and 08 that have other ids or values today. */
import { type FormerMistake, type FormerMistakes, from, kept, renamed } from './former-mistake.ts';

/** Returns a mistake that is now a change of one of these fields by another stage. */
const foreignField = (names: readonly string[], values: NonNullable<FormerMistake['values']>): FormerMistake => ({
  now: ['foreign-field'],
  when: ({ name }) => names.includes(name),
  values,
});

export const election: FormerMistakes = {
  'log-changed': foreignField(['log', 'commitIndex'], { field: from('name') }),
  'vote-granted': { now: ['vote-granted', 'two-replies'], when: ({ reason }) => reason !== undefined },
};

/** The released names of the election's data. */
const electionFields: Readonly<Record<string, string>> = {
  currentTerm: 'term',
  votedFor: 'vote',
  role: 'role',
  election: 'timer',
};

export const logReplication: FormerMistakes = {
  'election-data-changed': {
    now: ['foreign-field', 'foreign-timer'],
    when: ({ name }) => name in electionFields,
    values: { field: ({ name }: { name: string }) => electionFields[name], isWaiting: from('isHarmless') },
  },
  'entries-not-applied': foreignField(['lastApplied'], { commit: from('after'), applied: from('before') }),
  'applied-out-of-order': foreignField(['lastApplied'], {
    position: ({ before }: { before: number }) => before + 1,
    index: ({ after }: { after: number }) => after + 1,
  }),
  'follower-stays-behind': renamed('entry-never-sent', 'old-reply-counted'),
  'entry-never-sent': renamed('entry-never-sent', 'old-reply-counted'),
  'wrong-refusal': {
    now: ['wrong-refusal'],
    values: { index: ({ append }: { append: { prevLogIndex: number } }) => append.prevLogIndex },
  },
};

const wrongPairs: readonly string[] = ['wrong-pair-field', 'key-unexpected', 'key-missing'];

/** `ignored`: a write that must change nothing, if the mistake follows one. */
const isAfterRefusal = ({ ignored }: { ignored?: object | null }): boolean => Boolean(ignored);

export const kvStore: FormerMistakes = {
  'wrong-pairs': { now: [...wrongPairs, 'keys-unsorted'], when: (values) => !isAfterRefusal(values) },
  'refused-write-changed-data': {
    now: wrongPairs,
    when: isAfterRefusal,
    values: { index: ({ ignored }: { ignored: { index: number } }) => ignored.index },
  },
  'index-out-of-range': renamed('wrong-index'),
  'index-did-not-grow': renamed('wrong-index'),
  'round-commits-entry': {
    now: ['foreign-field'],
    when: ({ name, handler }) => name === 'commitIndex' && String(handler).startsWith('onConfirm'),
    values: { index: from('after') },
  },
  'wrong-cas': renamed('cas-misjudged'),
  'wrong-value': renamed('write-not-visible', 'outdated-value', 'uncommitted-value', 'repetition-executed'),
  'writes-out-of-order': renamed('index-not-higher'),
  'forgotten-session': { now: ['session-forgotten'], values: { request: from('write') } },
  'deposed-leader-answered': renamed('read-without-majority'),
};

const isAboutMembers = ({ field }: { field: string }): boolean => field.startsWith('members');

export const snapshots: FormerMistakes = {
  ...kvStore,
  'wrong-snapshot-field': renamed('wrong-installed-field'),
  'snapshot-members': { now: ['wrong-snapshot-field', 'wrong-installed-field'], when: isAboutMembers },
  'snapshot-data': {
    now: ['wrong-snapshot-field', 'wrong-installed-field'],
    when: (values) => !isAboutMembers(values),
  },
  'vote-lost': foreignField(['votedFor'], { voted: from('before'), ...kept('term') }),
  'disk-differs': renamed('log-not-saved'),
  'entry-on-disk-differs': renamed('log-not-saved'),
  'wrong-data': renamed('wrong-machine'),
  'parts-missing': renamed('part-not-sent'),
  'wrong-message-field': { now: ['wrong-sent-field'], when: ({ kind }) => kind === 'InstallSnapshot' },
  'wrong-reply-field': { now: ['wrong-sent-field'], when: ({ kind }) => kind !== 'InstallSnapshot' },
  'data-went-back': { now: ['older-snapshot-used'], values: { before: from('applied') } },
  'outdated-changes': renamed('outdated-leader-obeyed', 'older-snapshot-used'),
  'acknowledged-missing': renamed('wrong-match-index'),
};

const stepDownChangesField = foreignField(['currentTerm', 'votedFor'], {
  field: from('name'),
  found: from('after'),
  expected: from('before'),
});

export const membership: FormerMistakes = {
  ...kvStore,
  'wrong-majority': { now: ['wrong-majority'], values: kept('learners') },
  'wrong-peers': renamed('wrong-voters'),
  'repeated-change': renamed('outdated-change'),
  'step-down-changes-vote': stepDownChangesField,
  'step-down-changes-field': stepDownChangesField,
};
