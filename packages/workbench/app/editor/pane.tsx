/** The editor of a stage, with the buttons for its files. */

import { useSignal } from '@preact/signals';
import { dirname, relative } from 'pathe';
import type { ComponentChildren, FunctionComponent } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { isSourcePath } from '../../server/editor/source-path.ts';
import { words } from '../messages/words.ts';
import { isInFile, type Marks, position, tab, withTexts } from '../pages/grade/marks.ts';
import { onSaveKey } from '../save-key.ts';
import { CallBar, type CallBarProps } from './call-bar.tsx';
import { type EditorStage, loadEditorData } from './data.ts';
import { createEditor, type Editor } from './editor.ts';
import { VersionsDialog } from './versions-dialog.tsx';
import { workspace } from './workspace.tsx';
import type { MenuItem } from './workspace-type.ts';
import './editor.css';

export interface PaneProps {
  stage: string;
  marks: Marks;
  /** Undefined if the step shows no failing run. */
  callBar: CallBarProps | undefined;
  /** The function that the open step names first. */
  firstFunction: string | undefined;
  /** A passed step has its own main button. */
  isStepPassed: boolean;
  /** The result of the last grade, for the bar. */
  children: ComponentChildren;
}

/** Returns the pane as soon as its files have loaded. */
export async function loadPane(): Promise<FunctionComponent<PaneProps>> {
  const [stages] = await Promise.all([loadEditorData('stages'), workspace.open()]);
  return (props) => <EditorPane {...props} stages={stages} />;
}

const EditorPane: FunctionComponent<PaneProps & { stages: readonly EditorStage[] }> = (props) => {
  const { stages, firstFunction, isStepPassed } = props;
  const stage = stages.find(({ name }) => name === props.stage) as EditorStage;
  const selected = useSignal(stage.file);
  const notice = useSignal('');
  const versionsOpen = useSignal(false);
  const showsKeys = useSignal(false);
  const parent = useRef<HTMLDivElement>(null);
  const editor = useRef<Editor | undefined>(undefined);
  const files = workspace.filesOf(stage);
  const folder = dirname(stage.file);
  const file = selected.value in files ? selected.value : stage.file;
  const open = { stages, stage, file };
  const clicked = position.value;
  const marks = useMemo(
    () => withTexts(props.marks, workspace.isSaved(stage) ? files : {}),
    [JSON.stringify(props.marks)],
  );
  const w = words.value.editor;

  useLayoutEffect(() => {
    editor.current = createEditor(parent.current as HTMLElement, stage, file);
    return editor.current.destroy;
  }, [file]);
  useLayoutEffect(() => editor.current?.mark(marks), [file, tab.value, marks]);
  useLayoutEffect(() => {
    const lines = marks.kind === 'ran' && marks.calls ? marks.lines : [];
    selected.value = [file, ...Object.keys(files)].find((path) => lines.some((each) => isInFile(path, each))) ?? file;
  }, [marks]);
  useLayoutEffect(() => {
    const showsFailure = marks.kind === 'ran' && marks.lines.length > 0;
    if (firstFunction && !showsFailure) editor.current?.showFunction(firstFunction);
  }, [firstFunction]);
  useEffect(() => {
    if (!clicked) return;
    selected.value = Object.keys(files).find((path) => isInFile(path, clicked)) ?? file;
    if (selected.value !== file) return;
    editor.current?.moveCursor(clicked.line, clicked.column);
    position.value = undefined;
  }, [file, clicked]);
  useLayoutEffect(() => onSaveKey(stage.name, () => void workspace.saveAndGrade(stage)), []);

  function addFile(): void {
    const name = prompt(w.askName)?.trim();
    if (!name) return;
    notice.value = isSourcePath(name) ? '' : w.badName(name);
    if (notice.value) return;
    const path = `${folder}/${name}`;
    if (!(path in files)) workspace.edit(path, '');
    selected.value = path;
  }

  const actions: MenuItem[] = [
    [w.versions, () => (versionsOpen.value = true)],
    [w.newFile, addFile],
    ...workspace.menuItems(open),
  ];
  return (
    <>
      <div class="row toolbar">
        <select aria-label={w.file} value={file} onChange={(event) => (selected.value = event.currentTarget.value)}>
          {Object.keys(files).map((path) => (
            <option key={path} value={path}>
              {relative(folder, path)}
            </option>
          ))}
        </select>
        <button type="button" class="file-menu-button" popovertarget="file-menu">
          {w.menu} <span aria-hidden="true">▾</span>
        </button>
        <div id="file-menu" popover="auto">
          {actions.map(([label, act]) => (
            <button key={label} type="button" popovertarget="file-menu" popovertargetaction="hide" onClick={act}>
              {label}
            </button>
          ))}
        </div>
        <div class="editor-status">
          {props.children}
          <p class="quiet">
            <workspace.Status {...open} />
          </p>
        </div>
        <button
          type="button"
          class={isStepPassed ? undefined : 'primary'}
          title={w.keys}
          onClick={() => workspace.saveAndGrade(stage)}
        >
          {workspace.isSaved(stage) ? words.value.grade.now : w.saveAndGrade}
        </button>
      </div>
      {/* The editor takes the Tab key, so a student who presses it needs to know the way out. */}
      <div
        class="editor"
        ref={parent}
        onKeyUpCapture={({ key }) => (showsKeys.value ||= key === 'Tab' || key === 'Escape')}
        onFocusOut={() => (showsKeys.value = false)}
      />
      {/* Notices are below the editor, so that they do not move its text. */}
      {props.callBar && <CallBar {...props.callBar} stage={stage} />}
      <p id="editor-keys" class="quiet">
        <span class={showsKeys.value ? undefined : 'visually-hidden'}>{w.keys}</span>
      </p>
      <workspace.Notices {...open} />
      <p class="editor-notice" role="status">
        {notice.value}
      </p>
      <VersionsDialog
        open={versionsOpen}
        stage={stage.name}
        file={file}
        text={files[file] ?? ''}
        stub={file === stage.file ? stage.stub : undefined}
      />
    </>
  );
};
