/** Handles Ctrl+S and ⌘S on the page of a stage, wherever the focus is, and also while the page or its editor loads. */
import { route } from './router.ts';
import { shortcutKey } from './shortcut-key.ts';

let saveInEditor: (() => void) | undefined;
/** A key that came before the editor. `stage` is missing if the address named no stage yet. */
let pending: { stage: string | undefined } | undefined;

export function handleSaveKey(event: KeyboardEvent): void {
  const { page, rest } = route.peek();
  const hasModifier = (event.ctrlKey || event.metaKey) && !event.altKey && !event.shiftKey;
  if (page !== 'grade' || !hasModifier || !/^s$/i.test(shortcutKey(event))) return;
  event.preventDefault();
  if (saveInEditor) saveInEditor();
  else pending = { stage: rest[0] };
}

/** Calls `save` for each key, and at once if the student has already pressed it in this stage. Returns a function that unsubscribes. */
export function onSaveKey(stage: string, save: () => void): () => void {
  if (pending && (pending.stage || stage) === stage) save();
  pending = undefined;
  saveInEditor = save;
  return () => {
    saveInEditor = undefined;
  };
}
