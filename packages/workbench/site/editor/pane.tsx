/** The editor of a stage, with the buttons for its files. */
import { useSignal } from '@preact/signals';
import { basename, dirname, relative } from 'pathe';
import type { FunctionComponent } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { words } from '../../app/messages/words.ts';
import type { SiteStage } from '../data.ts';
import { texts } from '../texts.ts';
import { isSourcePath } from '../work/archive.ts';
import { filesOf } from '../work/files.ts';
import { remove, store, unsaved } from '../work/storage.ts';
import { createEditor, type Editor } from './editor.ts';
import { downloadAll, uploadFiles } from './transfer.ts';
import './editor.css';

interface PaneProps {
  stage: SiteStage;
  stages: readonly SiteStage[];
  executed: readonly { file: string; line: number }[];
}

export const EditorPane: FunctionComponent<PaneProps> = ({ stage, stages, executed }) => {
  const selected = useSignal(stage.file);
  const notice = useSignal('');
  const parent = useRef<HTMLDivElement>(null);
  const picker = useRef<HTMLInputElement>(null);
  const editor = useRef<Editor | undefined>(undefined);
  const files = filesOf(stage);
  const folder = dirname(stage.file);
  const file = selected.value in files ? selected.value : stage.file;
  const lines = executed.filter((each) => `/${file}`.endsWith(`/${each.file}`)).map(({ line }) => line);
  const w = texts.value;

  useLayoutEffect(() => {
    editor.current = createEditor(parent.current as HTMLElement, stage, file);
    return editor.current.destroy;
  }, [file]);
  useLayoutEffect(() => editor.current?.markLines(lines), [file, lines.join()]);

  function addFile(): void {
    const name = prompt(w.askName)?.trim();
    if (!name) return;
    notice.value = isSourcePath(name) ? '' : w.badName(name);
    if (notice.value) return;
    const path = `${folder}/${name}`;
    store({ [path]: filesOf(stage)[path] ?? '' });
    selected.value = path;
  }

  async function upload(input: HTMLInputElement): Promise<void> {
    notice.value = await uploadFiles([...(input.files ?? [])], stages, folder);
    input.value = '';
  }

  return (
    <section class="card pane editor" aria-label={words.value.grade.yourFile}>
      <div class="editor-buttons">
        <select
          aria-label={w.file}
          value={file}
          onChange={({ currentTarget }) => (selected.value = currentTarget.value)}
        >
          {Object.keys(files).map((path) => (
            <option key={path} value={path}>
              {relative(folder, path)}
            </option>
          ))}
        </select>
        <button type="button" class="small" onClick={addFile}>
          {w.newFile}
        </button>
        {file !== stage.file && (
          <button type="button" class="small" onClick={() => confirm(w.askRemove(basename(file))) && remove(file)}>
            {w.remove}
          </button>
        )}
        <button type="button" class="small" onClick={() => picker.current?.click()}>
          {w.upload}
        </button>
        <button type="button" class="small" onClick={() => downloadAll(stages, stage)}>
          {w.download}
        </button>
        <input ref={picker} type="file" multiple hidden onChange={({ currentTarget }) => upload(currentTarget)} />
      </div>
      {Object.keys(unsaved.value).length > 0 ? (
        <p class="notice bad" role="alert">
          {w.notSaved}
        </p>
      ) : (
        <p class="quiet">{lines.length > 0 ? words.value.grade.linesRan : w.saved}</p>
      )}
      <p role="status">{notice.value}</p>
      <div class="editor-text" ref={parent} />
    </section>
  );
};
