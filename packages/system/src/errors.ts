/** The error of a command that cannot run: one sentence for the user, and exit code 2. */
export class UserError extends Error {
  override name = 'UserError';
}

/** A submission cannot be graded because of its own files, and not because of the computer. */
export class InvalidSubmission extends UserError {}
