// Fetches the release for a clone: the default branch of the course's repository, never a branch that the student pushes to.
import { filesOf, findCommit, git, tryGit } from './git.js';
import { fail } from './messages.js';

/** Returns the release's commit, and the name of its remote and branch. `given` is a remote or a URL. */
export const findRelease = (given) => {
  const remote = given ?? findCourseRemote();
  if (!remote)
    fail(
      'Cannot update: this folder has no remote that is known to be the course. Nothing was changed. Ask your mentor for the URL of the course’s repository, and run `npx weekend update URL`.',
      '更新できません：このフォルダーには、コースのものだと分かるリモートがありません。何も変更していません。コースのリポジトリの URL をメンターに聞いて、`npx weekend update URL` を実行してください。',
    );
  // Git stays in the terminal, because it may ask for a password.
  const options = { stdio: ['inherit', 'pipe', 'inherit'], detached: false };
  const head = tryGit(['ls-remote', '--symref', '--', remote, 'HEAD'], options);
  const branch = /^ref: refs\/heads\/(\S+)\tHEAD$/m.exec(head)?.[1] ?? (head ? 'HEAD' : 'main');
  if (head === undefined || tryGit(['fetch', '--quiet', '--', remote, branch], options) === undefined)
    fail(
      `Cannot update: Git could not fetch from ${remote}. Nothing was changed. Fix the cause that Git names above, or ask your mentor for the URL of the course’s repository, and run \`npx weekend update URL\`.`,
      `更新できません：Git が ${remote} から取得できませんでした。何も変更していません。上に Git が表示した原因を取り除くか、コースのリポジトリの URL をメンターに聞いて、\`npx weekend update URL\` を実行してください。`,
    );
  const [commit, name] = [findCommit('FETCH_HEAD'), `${remote} (${branch})`];
  // A shallow clone hides the authors of earlier commits.
  if (git(['rev-parse', '--is-shallow-repository']) === 'true')
    git(['fetch', '--quiet', '--unshallow', '--', remote, branch], options);
  const exercises = [...filesOf(commit).keys()].filter((path) => /^exercises\/.*\.ts$/.test(path));
  if (exercises.length === 0)
    fail(
      `Cannot update: ${name} has no exercises, so it is another project. Nothing was changed. Ask your mentor for the URL of the course’s repository, and run \`npx weekend update URL\`.`,
      `更新できません：${name} には演習がないため、別のプロジェクトです。何も変更していません。コースのリポジトリの URL をメンターに聞いて、\`npx weekend update URL\` を実行してください。`,
    );
  const mayBeFork = !given || given === 'origin';
  // The repository that a student names may have accepted their fix of the framework or of a task's text.
  if (hasOwnCommits(commit, given ? exercises : []) || (mayBeFork && hasSolvedStubs(commit, exercises)))
    fail(
      `Cannot update: ${name} has your own commits or a student’s solution, so it is not a release. Nothing was changed. Ask your mentor for the URL of the course’s repository, and run \`npx weekend update URL\`.`,
      `更新できません：${name} にはあなた自身のコミットか学生の解答があるため、リリースではありません。何も変更していません。コースのリポジトリの URL をメンターに聞いて、\`npx weekend update URL\` を実行してください。`,
    );
  return { commit, name };
};

/** Returns `upstream` in a fork, or else the remote from which this folder was cloned. Any other remote can be a classmate's. */
const findCourseRemote = () => {
  const remotes = git(['remote']).split('\n');
  const url = /^clone: from (.*)$/m.exec(git(['log', '--walk-reflogs', '--format=%gs']))?.[1];
  // The reflog omits the user in `git@host:path`. Git deletes its entries after 90 days.
  const cloned = remotes.filter(
    (each) => url && tryGit(['config', `remote.${each}.url`])?.replace(/^(\w+:\/\/)?[^/]*@/, '$1') === url,
  );
  return ['upstream', ...cloned, 'origin'].find((each) => remotes.includes(each));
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
