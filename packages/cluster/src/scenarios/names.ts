/** The scenarios that the command line offers. Every cluster command lists them, and should not have to load their code. */
export const scenarioNames = [
  'steady',
  'leader-down',
  'majority-down',
  'partition',
  'rolling-restart',
  'snapshot-transfer',
  'rolling-replacement',
  'vault',
] as const;
