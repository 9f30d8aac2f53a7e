/** Texts of the book page in English. */

export const book = {
  chapters: 'Chapters',
  opening: 'Opening the book …',
  mentorPage: (file: string) =>
    `The mentor’s guide is not part of this book. The page is in the course’s repository: ${file}`,
  search: 'Search the book',
  nothing: 'Nothing found.',
  found: (count: number) => `${count} found`,
  turn: 'Previous and next chapter',
  run: 'Run',
  runAgain: 'Run again',
  notEnded: (seconds: number) => `The code did not finish within ${seconds} s, so it was stopped.`,
  stopped: 'Stopped.',
  hasRun: 'Finished.',
  notLoaded: 'The code example could not be loaded.',
  failed: 'The code failed.',
  printed: 'Output',
};
