/** The words that users know from similar tools, by the command that does the same here. They are only suggested, and never run. */
export const synonyms: Readonly<Record<string, readonly string[]>> = {
  status: ['list', 'ls', 'progress', 'stages', 'exercises', 'score'],
  watch: ['next', 'start', 'continue', 'begin', 'dev'],
  grade: ['run', 'verify', 'submit', 'check-all'],
  'diff STAGE --against reference': ['solution', 'solutions', 'answer', 'compare', 'reference'],
  why: ['explain'],
  'catch-up STAGE': ['skip'],
  'reset STAGE': ['restore', 'revert'],
  'workbench --open': ['open', 'browser', 'web', 'serve', 'edit', 'book'],
  update: ['upgrade'],
  'cluster up 5': ['up'],
  'cluster down': ['down', 'stop'],
  'cluster status': ['ps', 'cluster ps', 'cluster list', 'cluster ls', 'cluster leader'],
  'cluster kill leader': ['kill'],
};

/** Returns the unknown word of a command line, and the command that the user probably meant. */
export function findSynonym([first = '', second = '']: readonly string[]):
  | { word: string; command: string }
  | undefined {
  for (const [command, words] of Object.entries(synonyms)) {
    if (words.includes(first)) return { word: first, command };
    if (words.includes(`${first} ${second}`)) return { word: second, command };
  }
  return undefined;
}
