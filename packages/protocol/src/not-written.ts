/** Marks the parts of a stub that a student still has to write. */

/** Thrown by a stub. It is not a mistake, only a missing part. */
export class NotWritten extends Error {
  override name = 'NotWritten';
  /** The name of the missing function, or of a missing part of a function, such as `cas`. */
  readonly handler?: string | undefined;

  constructor(message?: string, options?: ErrorOptions & { handler?: string | undefined }) {
    super(message, options);
    this.handler = options?.handler;
  }
}

/** Replaces a function body in a stub. Delete the call and write what `what` describes. */
export function notWritten(what: string): never {
  // A stub begins `what` with the name of the function.
  throw new NotWritten(`not written yet: ${what}`, { handler: /\w+/.exec(what)?.[0] });
}
