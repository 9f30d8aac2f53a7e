/** Names the files with unsaved changes, because the cluster does not run those. */
import type { FunctionComponent } from 'preact';
import { useEffect } from 'preact/hooks';
import { openFiles, thisTab } from '../../editor/this-tab.ts';
import { words } from '../../messages/words.ts';
import { linkTo } from '../../router.ts';

export const DraftsNotice: FunctionComponent = () => {
  useEffect(() => {
    const load = (): void => void openFiles().catch(() => {});
    load();
    // The student may return from a tab with the editor.
    addEventListener('focus', load);
    return () => removeEventListener('focus', load);
  }, []);
  const paths = Object.keys(thisTab.drafts.value);
  return paths.length === 0 ? null : (
    <p class="notice" role="status">
      {words.value.editor.hasDraft}
      {paths.map((path) => {
        const [, stage, name] = /^exercises\/\d+-([\w-]+)\/(.+)/.exec(path) ?? [];
        return (
          <a key={path} href={`${linkTo('grade')}/${stage}`}>
            {name}
          </a>
        );
      })}
    </p>
  );
};
