/** What the leader's state shows about a request without a reply, and the hint for it, in English. */

export const clues = {
  'several-reads': {
    fact: 'Several reads were waiting at the same time.',
    hint: 'Does each read enter `state.kv.reads`? Which lines remove items, and does each of them get its reply?',
  },
  'several-writes': {
    fact: 'Several writes were waiting at the same time.',
    hint: 'Does `onRequest` propose each write? When your code adds or answers one, what happens to the other items of `state.kv.writes`?',
  },
  'lost-round': {
    fact: 'The network lost a `ConfirmLeader` or its reply, and the leader did not ask again.',
    hint: 'Does `onConfirmTimeout` set the timer `confirm` again, and repeat the messages of a running round?',
  },
  'confirmed-round': {
    fact: 'The `round` of this read is confirmed, but the read is still in `state.kv.reads`.',
    hint: 'A read can become ready when a majority confirms its round, or later in `apply`. Does your code answer all ready reads in both places?',
  },
  'unapplied-index': {
    fact: 'The `round` of this read is confirmed, but its `readIndex` is above `state.lastApplied`.',
    hint: 'Is `readIndex` the index of an entry that was in the log when the read arrived?',
  },
  'open-round': {
    fact: 'The `round` of this read is still above `state.kv.confirmed`.',
    hint: 'Follow this round: does the timer `confirm` start it, do the peers reply, and when does the leader count a majority?',
  },
};

export type Clue = keyof typeof clues;
