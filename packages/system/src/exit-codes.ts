/** The exit codes of all commands. */
export const exitCodes = { passed: 0, failed: 1, cannotRun: 2 } as const;

export type ExitCode = (typeof exitCodes)[keyof typeof exitCodes];
