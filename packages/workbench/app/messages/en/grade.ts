/** Texts of the grade page in English. */

export const grade = {
  stages: 'Stages',
  looking: 'Looking at your stages …',
  points: (count: number) => `${count} points`,
  ofPoints: (possible: number) => ` of ${possible} points`,
  score: (earned: number, possible: number) => `${earned} of ${possible} points`,
  /** A sentence about the student's file: the text before and after the file's name. */
  gradedOnSave: { before: '', after: ' is graded whenever you save it.' },
  now: 'Grade now',
  again: 'Grade again',
  underWay: (saved: boolean, done: number, count: number) =>
    `${saved ? 'Your file was saved and is being graded' : 'Your file is being graded'}: ${done} of ${count} milestones`,
  notYet: 'This stage has not been graded since the workbench was opened.',
  done: (seconds: string) => `Graded in ${seconds} s. Waiting for you to save.`,
  yourCodePrinted: 'Your code printed',
  whatYourCodePrinted: 'What your code printed',
  allHolds: 'All required milestones passed',
  seeItLead: 'Run your code: ',
  nextStage: 'Continue with the next stage. ',
  startCluster: 'start a real cluster',
  howThisWorks: 'How this works',
  inALetter: 'What failed',
  letterIs:
    'For each failed milestone, this page shows the broken rule of the paper, the shortest sequence of events that breaks it, and, if you want, a hint.',
  told: (holds: number, all: number, next: string) => `${holds} of ${all} milestones passed. ${next}.`,
  toldFirst: (title: string, message: string) => `${title}: ${message}`,

  milestones: 'Milestones',
  holds: 'holds',
  broken: 'does not hold',
  'not-written': 'not written yet',
  unknown: 'not graded',
  waiting: 'running',
  rule: 'Rule',

  whatIsNext: 'What is next',
  next: (title: string) => `Next: ${title}`,
  /** An instruction about the student's file: the text before and after the file's name. */
  writeIt: { before: 'Write this part in ', after: ', then save the file.' },
  whatBroke: 'What failed',
  notToItsEnd: 'Your file could not be graded completely',
  seeIt: 'Open this run in the playground',
  where: 'Where',
  story: 'Events',
  storyLines: 'Events, one per line',
  inTheTerminal: 'Replay in the terminal',
  copy: 'Copy',
  copyWhat: ' the command',
  copied: 'The command is copied.',
  notCopied: 'The browser does not allow copying. Select the command instead.',

  hintsFor: (title: string) => `Hints for “${title}”`,
  hint: (step: number) => `Hint ${step}`,
  showHint: 'Show a hint',
  oneMore: (left: number) => `Next hint (${left} left)`,
  hintFor: (title: string) => ` for “${title}”`,
};
