/** Recognizes the URL of a Git repository. npm takes most URLs without `git+` for archives. */

/** Returns the URL as npm needs it, or `undefined` if the source does not look like a repository. A branch can follow after `#`. */
export function toGitUrl(source: string): string | undefined {
  if (/^git(\+\w+|hub|lab)?:/.test(source)) return source;
  if (/^git@[^:]+:/.test(source)) return `git+ssh://${source}`;
  const hasGitForm = /^ssh:|^(https?|file):.*\.git\/?(#|$)/.test(source);
  const isHomePage = /^https:\/\/git(hub|lab)\.com\/[^/]+\/[^/]+\/?(#|$)/.test(source);
  return hasGitForm || isHomePage ? `git+${source}` : undefined;
}
