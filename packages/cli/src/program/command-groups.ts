/** The commands of `weekend` by reader, in the order of `--help`. The keys name the headings. */
export const commandGroups = {
  'help-for-students': [
    'status',
    'watch',
    'grade',
    'hint',
    'why',
    'quiz',
    'workbench',
    'replay',
    'try',
    'diff',
    'reset',
    'catch-up',
    'undo',
    'unlock',
    'join',
    'leave',
    'update',
    'doctor',
  ],
  'help-for-clusters': ['cluster', 'gossip', 'secret', 'check', 'bench'],
  'help-for-mentors': ['class', 'kit', 'site'],
} as const;

export const commandNames: readonly string[] = Object.values(commandGroups).flat();
