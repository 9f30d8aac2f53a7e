/** The commands of `weekend` by need, in the order of `--help`. The keys name the headings. */
export const commandGroups = {
  'help-for-every-day': ['watch', 'workbench', 'status', 'grade', 'hint'],
  'help-for-understanding': ['why', 'replay', 'diff', 'unlock', 'try', 'quiz'],
  'help-for-starting-again': ['reset', 'catch-up', 'undo'],
  'help-for-classes': ['join', 'leave'],
  'help-for-setup': ['doctor', 'update'],
  'help-for-clusters': ['cluster', 'gossip', 'secret', 'check', 'bench'],
  'help-for-mentors': ['class', 'kit', 'site'],
} as const;

export const commandNames: readonly string[] = Object.values(commandGroups).flat();
