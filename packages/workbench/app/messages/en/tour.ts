/** Texts of the first minute in the playground in English. */

export const tour = {
  title: 'First steps',
  steps: {
    watch: () =>
      'Step 1 of 3: watch an election. Each circle is a server. When its timer (the arc) ends, it requests votes.',
    write: (leader: string) =>
      `Step 2 of 3: ${leader} is the leader. Write a key, and watch how the entry reaches all logs.`,
    kill: (leader: string) => `Step 3 of 3: a majority has stored your write. Does it survive if ${leader} fails?`,
    wait: () => 'The heartbeats have stopped. A follower will start a new election.',
    done: (leader: string) => `${leader} is the leader now. Look for your write in its log.`,
  },
  start: 'Start',
  write: 'Write a key',
  kill: 'Kill the leader',
  next: 'Write this code yourself',
};
