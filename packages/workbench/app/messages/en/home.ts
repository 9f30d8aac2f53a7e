/** Texts of the first page in English. */

export const home = {
  film: 'A leader crashes, and the data survives',
  survived: 'The leader has crashed, but `x=A` has survived.',
  title: 'Break a distributed database.\nThen build one that survives.',
  whatThisIs:
    'Raft Weekend is a hands-on course in which you write Raft, the algorithm that lets a group of servers keep your data when one of them crashes.',
  firstPuzzle: 'Play the first puzzle',
  startCoding: 'Start with the code',
  resume: (stage: string) => `Continue: ${stage}`,
  ending: (stage: string) => `Run your file for ${stage}`,
  skip: {
    ending: 'Continue without running your file',
    cluster: 'Continue without running a cluster',
    vault: 'Continue without running Vault',
    store: 'Run Vault on the reference store instead',
  },
  wayOn: 'The course continues with',
  mainPath: 'The first weekend',
  story: 'The second weekend: from gossip to Vault',
  vault: 'Run a real Vault on your code',
  vaultStore: 'Add flags and lists to your store, because Vault needs them',
  sideTrips: 'Side trips, in any order',
  deadline: (time: string) => `Deadline: ${time}`,
  extras: 'Extras, not part of the mark',
  extra: (title: string) => `${title} (an extra)`,
  legend: 'Each dot is a milestone: a test for your code. It turns green when your code passes.',
  skipped: 'skipped',
  done: 'done',
  ungraded: 'changed, not graded',
  untestable: 'cannot be tested now',
  progress: (passed: number, all: number) => `${passed} of ${all} steps passed`,
};
