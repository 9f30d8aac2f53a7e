// Completes the commit of an update. The release's lockfile does not list the clone's own packages, such as a teacher's stage.
// The installation adds them. Merging the lines instead could keep versions that the release no longer has.
import { findCommit, git, identityOptions, listChanges, listOf } from './git.js';

export const lockfile = 'pnpm-lock.yaml';

/** Matches the files from which pnpm writes the lockfile. */
const lockfileSource = /^((packages|exercises|solutions)\/[^/]+\/)?package\.json$|^pnpm-workspace\.yaml$/;

/** Adds the installed lockfile to the update's merge with `release`, and moves `updateRef`, which names this merge. */
export const commitLockfile = (updateRef, release) => {
  const isUpdate = findCommit('HEAD') === findCommit(updateRef) && findCommit('HEAD^2') === release;
  if (!isUpdate || !listChanges('HEAD^', 'HEAD').includes(lockfile)) return;
  const uncommitted = [...listChanges('HEAD'), ...listOf(['ls-files', '--others', '--exclude-standard'])];
  const fitsCommit = !uncommitted.some((path) => lockfileSource.test(path));
  const isPushed = git(['branch', '--remotes', '--contains', 'HEAD']) !== '';
  if (!uncommitted.includes(lockfile) || !fitsCommit || isPushed) return;
  git([...identityOptions(), 'commit', '--amend', '--no-edit', '--no-verify', '--no-gpg-sign', '--only', lockfile]);
  git(['update-ref', updateRef, 'HEAD']);
};
