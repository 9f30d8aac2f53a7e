/** Connects the files of this tab to the server, and protects the drafts that the server has not received. */
import { effect } from '@preact/signals';
import { getJson } from '../pages/server.ts';
import { type TabDraft, TabFiles } from './tab-files.ts';

export const thisTab: TabFiles = new TabFiles({
  list: () => getJson('/api/files'),
  async write(path, request) {
    try {
      const headers = { 'Content-Type': 'application/json' };
      const response = await fetch(`/api/files/${path}`, { method: 'PUT', headers, body: JSON.stringify(request) });
      return response.status === 403 ? { error: 'forbidden' } : await response.json();
    } catch {
      return { error: 'offline' };
    }
  },
});

const unsentDrafts = (): [string, TabDraft][] =>
  Object.entries(thisTab.drafts.value).filter(([, { isStored }]) => !isStored);

let isOpen = false;

/** Rejects only if the tab has no files yet, so that the student can reach their drafts while the server is away. */
export async function openFiles(): Promise<void> {
  try {
    const { root } = await thisTab.load(true);
    if (!isOpen) backUpDrafts(`weekend-drafts:${root}`);
    isOpen = true;
  } catch (error) {
    if (!isOpen) throw error;
  }
}

/** Lets unsent drafts survive a reload. */
function backUpDrafts(key: string): void {
  ignoreErrors(() => {
    for (const [path, { text, base }] of JSON.parse(sessionStorage.getItem(key) ?? '[]'))
      void thisTab.edit(path, text, base);
  });
  effect(() => ignoreErrors(() => sessionStorage.setItem(key, JSON.stringify(unsentDrafts()))));
}

function ignoreErrors(access: () => void): void {
  try {
    access();
  } catch {
    // The storage is full or forbidden. The browser still asks before it leaves the page.
  }
}

addEventListener('beforeunload', (event) => {
  if (unsentDrafts().length > 0) event.preventDefault();
});
