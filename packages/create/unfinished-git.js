// Stops an update while Git has a conflict or an unfinished command. The advice is the next command that loses no edit.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findCommit, git, listOf, root, tryGit } from './git.js';
import { choose, fail } from './messages.js';

export const checkGitIsIdle = () => {
  const status = readStatus();
  const unmerged = [...new Set(listOf(['diff', '--name-only', '--diff-filter=U']))];
  const rebase = /^(?:interactive )?rebase in progress; onto (\w\S*)/m.exec(status)?.[1];
  const needsCommit = ['MERGE_HEAD', 'CHERRY_PICK_HEAD', 'REVERT_HEAD'].some(findCommit);
  const isOther = /^(You are (currently|in the middle)|\S+ currently in progress)/m.test(status);
  if (unmerged.length === 0 && !rebase && !needsCommit && !isOther) return;

  if (unmerged.length > 0) offerAbort(findCommit('MERGE_HEAD'), rebase && findCommit(rebase));
  const marked = unmerged.filter(hasMarkers);
  if (needsCommit && !rebase) refuse('git commit --all --allow-empty --no-edit', marked);
  if (unmerged.length > 0 || (rebase && listOf(['diff', '--name-only']).length > 0)) refuse('git add --update', marked);
  if (rebase) refuse('git -c core.editor=true rebase --continue');
  if (/^You are currently bisecting/m.test(status)) refuse('git bisect reset');
  fail(
    'Cannot update: Git has an unfinished command. Nothing was changed.\n`git status` shows how to continue it. Update again when it has ended.',
    '更新できません：Git に途中のコマンドがあります。何も変更していません。\n続ける方法は `git status` に表示されます。終わってから、もう一度更新してください。',
  );
};

/** Returns the long form of `git status` in English. The forms for programs do not show an unfinished command. */
const readStatus = () =>
  git(['-c', 'color.status=false', '-c', 'status.displayCommentPrefix=false', 'status', '--long'], {
    env: { LC_ALL: 'C', GIT_OPTIONAL_LOCKS: '0' },
  });

/** AUTO_MERGE has the files as Git left them at the conflict. If they are still the same, aborting loses no edit. */
const offerAbort = (isMerge, rebaseOnto) => {
  if (tryGit(['diff', '--quiet', 'AUTO_MERGE', '--']) === undefined) return;
  if (isMerge) refuse('git merge --abort');
  if (rebaseOnto === findCommit('HEAD')) refuse('git rebase --abort');
};

const hasMarkers = (path) => existsSync(join(root, path)) && /^<{7} /m.test(readFileSync(join(root, path), 'utf8'));

const refuse = (command, marked = []) => {
  const howToEdit = choose(
    `In ${marked.join(', ')}, keep your own lines, and delete the other version and the lines <<<<<<<, ======= and >>>>>>>.\n`,
    `${marked.join('、')} で自分の行を残し、もう一方の内容と <<<<<<<、=======、>>>>>>> の行を削除してください。\n`,
  );
  const edit = marked.length > 0 ? howToEdit : '';
  fail(
    `Cannot update: Git has a conflict or an unfinished command. Nothing was changed.\n${edit}Run \`${command}\`, and then update again.`,
    `更新できません：Git にコンフリクトか、途中のコマンドがあります。何も変更していません。\n${edit}\`${command}\` を実行してから、もう一度更新してください。`,
  );
};
