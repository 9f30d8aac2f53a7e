/** Adds advice about a flag to a message, unless the message goes to a page, which has no flags. */

let isForPage = false;

/** Leaves this advice out of all later messages of this process. */
export function omitFlagAdvice(): void {
  isForPage = true;
}

export const withFlagAdvice = (message: string, advice: string): string =>
  isForPage ? message : `${message} ${advice}`;
