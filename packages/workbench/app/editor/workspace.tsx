/** Edits the files on the student's disk. The static site replaces this module. */
import { basename, dirname } from 'pathe';
import type { FunctionComponent } from 'preact';
import { useEffect } from 'preact/hooks';
import { words } from '../messages/words.ts';
import { code, gradeNow } from '../pages/grade/grades.ts';
import { getJson } from '../pages/server.ts';
import type { EditorStage } from './data.ts';
import { openFiles, thisTab } from './this-tab.ts';
import type { Workspace } from './workspace-type.ts';

export const workspace: Workspace = {
  open: openFiles,
  filesOf(stage) {
    const existing = Object.entries(thisTab.files.value).filter(([, { version }]) => version !== '');
    const entries = [...existing, ...Object.entries(thisTab.drafts.value)].filter(([path]) => isInStage(path, stage));
    return { [stage.file]: '', ...Object.fromEntries(entries.map(([path, { text }]) => [path, text])) };
  },
  edit: (file, text) => void thisTab.edit(file, text),
  versionsOf: (file) => getJson(`/api/versions/${file}`),
  restore: (file, text) => void thisTab.restore(file, text),
  isSaved: (stage) => draftsOf(stage).length === 0,
  async saveAndGrade(stage) {
    if (workspace.isSaved(stage)) return gradeNow(stage.name);
    // The server grades a stage whenever one of its files changes.
    await Promise.all(draftsOf(stage).map((path) => thisTab.save(path)));
  },
  menuItems: ({ file }) =>
    file in thisTab.drafts.value ? [[words.value.editor.discard, () => thisTab.discard(file)]] : [],
  Status({ stage }) {
    const w = words.value.editor;
    return (
      <>
        <strong>{workspace.isSaved(stage) ? w.saved : w.notSaved}</strong> {w.keys}
      </>
    );
  },
  Notices({ stage }) {
    // Shows the saves of other programs. The page itself reports a server that does not respond.
    useEffect(() => code.subscribe(() => void thisTab.load(false).catch(() => {})), []);
    return draftsOf(stage).map((path) => <DraftNotice key={path} path={path} />);
  },
};

const isInStage = (path: string, { file }: EditorStage): boolean => path.startsWith(`${dirname(file)}/`);

const draftsOf = (stage: EditorStage): string[] =>
  Object.keys(thisTab.drafts.value).filter((path) => isInStage(path, stage));

const DraftNotice: FunctionComponent<{ path: string }> = ({ path }) => {
  const error = thisTab.drafts.value[path]?.error;
  const hasConflict = thisTab.hasConflict(path);
  const w = words.value.editor;
  if (!error && !hasConflict) return null;
  return (
    <div class="notice bad" role="alert">
      <p>{error ? w.cannotSave(basename(path), w.errors[error]) : w.conflict(basename(path))}</p>
      {hasConflict && (
        <>
          <button type="button" onClick={() => thisTab.overwrite(path)}>
            {w.saveMine}
          </button>
          <button type="button" onClick={() => thisTab.discard(path)}>
            {w.loadChanged}
          </button>
        </>
      )}
    </div>
  );
};
