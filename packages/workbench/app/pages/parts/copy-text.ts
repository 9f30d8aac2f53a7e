/** Copies text to the clipboard, also over plain HTTP, where browsers have no `navigator.clipboard`. */

/** Returns whether the text was copied. `shown` is the element that shows the text. If copying fails, its text stays selected. */
export async function copyText(text: string, shown: HTMLElement): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    if (shown instanceof HTMLInputElement) shown.select();
    else getSelection()?.selectAllChildren(shown);
    return document.execCommand('copy');
  }
}
