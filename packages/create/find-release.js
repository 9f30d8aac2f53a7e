// Fetches the release for a clone: the default branch of the course's repository, never a branch that the student pushes to.
import { filesOf, findCommit, git, tryGit } from './git.js';
import { fail } from './messages.js';

/** Returns the release's commit, and the name of its remote and branch. `given` is a remote or a URL. */
export const findRelease = (given) => {
  const remotes = git(['remote']).split('\n');
  // In a fork, `origin` is the student's own repository.
  const remote = given ?? ['upstream', 'origin'].find((each) => remotes.includes(each)) ?? remotes[0];
  // Git stays in the terminal, because it may ask for a password.
  const options = { stdio: ['inherit', 'pipe', 'inherit'], detached: false };
  const head = remote ? tryGit(['ls-remote', '--symref', '--', remote, 'HEAD'], options) : undefined;
  const branch = /^ref: refs\/heads\/(\S+)\tHEAD$/m.exec(head)?.[1] ?? (head ? 'HEAD' : 'main');
  if (head === undefined || tryGit(['fetch', '--quiet', '--', remote, branch], options) === undefined)
    fail(
      'Cannot update: Git could not fetch the new release. Check your network, or name the course’s repository: `npx weekend update URL`.',
      '更新できません：Git が新しいリリースを取得できませんでした。ネットワークを確認するか、コースのリポジトリを指定してください：`npx weekend update URL`',
    );
  const [commit, name] = [findCommit('FETCH_HEAD'), `${remote} (${branch})`];
  // A shallow clone hides the authors of earlier commits.
  if (git(['rev-parse', '--is-shallow-repository']) === 'true')
    git(['fetch', '--quiet', '--unshallow', '--', remote, branch], options);
  const exercises = [...filesOf(commit).keys()].filter((path) => /^exercises\/.*\.ts$/.test(path));
  // The repository that a student names may have accepted their fix of the framework or of a task's text.
  if (hasOwnCommits(commit, given ? exercises : []) || (remote === 'origin' && hasSolvedStubs(commit, exercises)))
    fail(
      `Cannot update: ${name} has your own commits, so it is not a release. Nothing was changed. Name the repository from which you first got the course: \`npx weekend update URL\`.`,
      `更新できません：${name} にはあなた自身のコミットがあるため、リリースではありません。何も変更していません。最初にコースを入手したリポジトリを指定してください：\`npx weekend update URL\``,
    );
  return { commit, name };
};

/** Finds a student under any email address: an author who has replaced a `notWritten(…)`, and has never changed a reference solution. */
const hasSolvedStubs = (commit, exercises) => {
  const log = ['log', '--full-history', '--min-parents=1', '--no-merges', '--format=<%ae>', commit];
  const authorsOf = (paths, ...options) =>
    git([...log, ...options, '--', ...paths])
      .split('\n')
      .filter(Boolean);
  const maintainers = new Set(authorsOf(['solutions']));
  // After a slash or a backtick, the name is part of a comment.
  return authorsOf(exercises, '--pickaxe-regex', '-S^[^/`]*notWritten[(]').some((each) => !maintainers.has(each));
};

const ownEmail = () => /<(.*)>/.exec(tryGit(['var', 'GIT_AUTHOR_IDENT']))?.[1];

const isFounder = (commit) => git(['log', '--max-parents=0', '--format=%ae', commit]) === ownEmail();

/** A commit is the student's if it was made in this clone, or has their email address. The project's first author is no student. */
const hasOwnCommits = (commit, paths) => {
  const reflog = git(['log', '--walk-reflogs', '--all', '--format=%H %gs']);
  const madeHere = new Set(reflog.match(/^\w+(?= (commit|cherry-pick|revert|.*\((pick|continue)\):))/gm));
  const email = isFounder(commit) ? undefined : ownEmail();
  return git(['log', '--full-history', '--format=%H %ae', commit, '--', ...paths])
    .split('\n')
    .map((line) => line.split(' '))
    .some(([hash, author]) => madeHere.has(hash) || (email && author === email));
};
