/** Texts of the pictures of a stage in English. */

export const pictures = {
  title: 'See the code at work',
  calculating: 'Calculating …',
  notLoaded: 'The pictures appear when your file can be loaded.',
  'not-written': 'This picture needs a function that is not written yet.',
  'timed-out': 'The code did not finish within 30 s, so it was stopped.',
  failed: (message: string) => `The code threw an error: ${message}`,
  captions: {
    disk: 'Three saves, and their records on the disk. A save may resolve only after the sync of its record.',
    crash: 'Member 9 crashes at 0 s. Which status do the others report for it?',
    pause: 'Member 9 is paused for 3 s.',
    map: 'Twenty cloud regions find their positions from round-trip times alone.',
    polynomial:
      'Five shares of the secret 42. They must lie on the curve 42 + 3x + 4x² modulo 101. Three shares recover the secret; two are too few.',
    spread:
      'The share of the members that know about the crash, after each round. The dashed line is the prediction of Serf’s own simulator for the same number of members. A round takes 1 s here and 0.2 s in Serf.',
    cell: 'Small tasks arrive first, then twelve tasks that each need a whole machine.',
    candidates:
      'Each simulation has 400 machines and the same tasks. How many machines must the scheduler compare for each task?',
    sparrow: 'Mean response time of 2,000 jobs. Each job has 100 tasks of about 100 ms.',
  },
  caller: 'The caller',
  store: 'The disk',
  bars: {
    task: (number: string) => `task ${number}`,
    worker: (range: string) => `worker ${range}`,
    operation: (text: string) => text,
  },
  points: {
    start: 'before the move:',
    other: 'the other member:',
    share: 'shares:',
    expected: 'expected:',
    found: 'your result:',
  },
  machines: {
    resources: ['CPU', 'memory'],
    free: (resource: string, free: number, total: number) => `${resource}: ${free} of ${total} free`,
    needs: (resource: string, amount: number) => `needs ${amount} ${resource}`,
  },
  map: 'Map of the regions',
  recovered: (shares: number, secret: number) => `${shares} shares give ${secret}`,
};
