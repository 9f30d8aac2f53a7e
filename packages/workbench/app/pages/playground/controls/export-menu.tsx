/** The menu for sharing a run: its link, and files. */
import { signal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { words } from '../../../messages/words.ts';
import { linkTo } from '../../../router.ts';
import { copyText } from '../../parts/copy-text.ts';
import { Dialog } from '../../parts/dialog.tsx';
import { saveHtml, saveJson, savePng } from '../export.ts';
import { scene } from '../model.ts';

export const exportOpen = signal(false);
const copied = signal(false);

export const ExportMenu = () => {
  const w = words.value.beside;
  const field = useRef<HTMLInputElement>(null);
  // The page's own address can be a second old while the run plays.
  const link = new URL(linkTo('playground', scene.value?.query), location.href).href;
  const copy = async (): Promise<void> => {
    copied.value = await copyText(link, field.current as HTMLElement);
  };
  // The run and the clipboard can change while the dialog is closed.
  useEffect(() => void (copied.value = false), [exportOpen.value]);
  return (
    <Dialog open={exportOpen} title={w.shareTitle}>
      <div class="share">
        <p>{w.shareText}</p>
        <label class="field wide">
          <span class="field-name">{w.behindLink}</span>
          <input ref={field} readOnly value={link} onFocus={(event) => event.currentTarget.select()} />
        </label>
        <div class="buttons">
          <button type="button" class="primary" onClick={copy}>
            {copied.value ? w.copied : w.copyLink}
          </button>
          <button type="button" onClick={() => void saveJson()}>
            {w.saveJson}
          </button>
          <button type="button" onClick={() => void savePng()}>
            {w.savePng}
          </button>
          <button type="button" onClick={() => void saveHtml()}>
            {w.saveHtml}
          </button>
        </div>
      </div>
    </Dialog>
  );
};
