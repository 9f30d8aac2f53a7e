/** Texts of the pictures for stage 09 in English. */

export const gossip = {
  ring: {
    play: 'Play',
    pause: 'Pause',
    slider: 'Time',
    seconds: (seconds: number) => `${seconds.toFixed(1)} s`,
    opinions: {
      alive: (count: number) => `alive: ${count}`,
      suspect: (count: number) => `suspect: ${count}`,
      dead: (count: number) => `dead: ${count}`,
    },
    picture: (alive: number, suspect: number, dead: number) =>
      `${alive} members list member 9 as alive, ${suspect} as suspect, ${dead} as dead. Lines are messages about member 9.`,
  },
  spread: {
    x: 'rounds since the first suspicion',
    picture: (shares: readonly number[]) =>
      `Share of the members that know about the crash: ${shares.map((share, round) => `${Math.round(100 * share)} % after round ${round}`).join(', ')}`,
  },
};
