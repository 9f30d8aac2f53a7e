/** Lets the editor keep the student's files in the browser, instead of on the disk. */
import { useSignal } from '@preact/signals';
import { basename, dirname } from 'pathe';
import { createRef, type RefObject } from 'preact';
import type { MenuItem, Workspace } from '../../app/editor/workspace-type.ts';
import { words } from '../../app/messages/words.ts';
import { gradeNow } from '../../app/pages/grade/grades.ts';
import { Alert } from '../../app/pages/parts/alert.tsx';
import { texts } from '../texts.ts';
import { filesOf } from '../work/files.ts';
import { hasUnsaved, keepVersion, readVersions, remove, store } from '../work/storage.ts';
import { downloadAll, uploadFiles } from '../work/transfer.ts';

const picker: RefObject<HTMLInputElement | null> = createRef();

/** All browsers on an iPad have this vendor too, and the same policy. */
const isSafari: boolean = navigator.vendor.startsWith('Apple');

export const workspace: Workspace = {
  open: async () => {},
  filesOf,
  isReadOnly: () => false,
  edit: (file, text) => store({ [file]: text }),
  versionsOf: async (file) => readVersions(file),
  keepsVersions: () => !hasUnsaved.value,
  restore(file, text, current, stage) {
    keepVersion(file, current);
    store({ [file]: text });
    // Without a new grade, the page would keep the results of the replaced text.
    void gradeNow(stage);
  },
  isSaved: () => true,
  saveAndGrade: ({ name }) => gradeNow(name),
  menuItems({ stages, stage, file }) {
    const w = texts.value;
    const items: MenuItem[] = [
      [w.upload, () => picker.current?.click()],
      [w.download, () => downloadAll(stages, stage)],
    ];
    if (file !== stage.file) items.push([w.remove, () => confirm(w.askRemove(basename(file))) && remove(file)]);
    return items;
  },
  Status: () => (hasUnsaved.value ? <strong>{words.value.editor.notSaved}</strong> : texts.value.saved),
  Notices({ stages, stage }) {
    const notice = useSignal('');
    async function upload(input: HTMLInputElement): Promise<void> {
      const before = JSON.stringify(filesOf(stage));
      notice.value = await uploadFiles([...(input.files ?? [])], stages, dirname(stage.file));
      input.value = '';
      if (JSON.stringify(filesOf(stage)) !== before) await gradeNow(stage.name);
    }
    return (
      <>
        <input ref={picker} type="file" multiple hidden onChange={({ currentTarget }) => upload(currentTarget)} />
        {hasUnsaved.value && <Alert text={texts.value.notSaved} />}
        {isSafari && (
          <p class="notice">
            {texts.value.safari}
            <button type="button" onClick={() => downloadAll(stages, stage)}>
              {texts.value.download}
            </button>
          </p>
        )}
        <p class="editor-notice" role="status">
          {notice.value}
        </p>
      </>
    );
  },
};
