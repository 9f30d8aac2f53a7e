/** Connects the files of this tab to the server, and protects the drafts that the server has not received. */
import { effect, type Signal, signal } from '@preact/signals';
import type { WriteRequest } from '../../server/editor/types.ts';
import { getJson } from '../pages/server.ts';
import { withStorage } from '../preferences.ts';
import { type FileServer, type TabDraft, TabFiles } from './tab-files.ts';

/** The shortest time between two requests that store a draft. The server syncs each draft to the disk. */
const draftPauseMs = 1000;
const overdueMs = 3000;

/** Whether a request has waited too long. It is not aborted, because it could still arrive after a newer one. */
export const isOverdue: Signal<boolean> = signal(false);

export const thisTab: TabFiles = new TabFiles(
  {
    list: () => watchDuration(getJson('/api/files')),
    write: (path, request) => watchDuration(write(path, request)),
  },
  () => new Promise((resolve) => setTimeout(resolve, draftPauseMs)),
);

async function write(path: string, request: WriteRequest): ReturnType<FileServer['write']> {
  try {
    const headers = { 'Content-Type': 'application/json' };
    const response = await fetch(`/api/files/${path}`, { method: 'PUT', headers, body: JSON.stringify(request) });
    return response.status === 403 ? { error: 'forbidden' } : await response.json();
  } catch {
    return { error: 'offline' };
  }
}

function watchDuration<Result>(request: Promise<Result>): Promise<Result> {
  const timer = setTimeout(() => (isOverdue.value = true), overdueMs);
  return request.finally(() => {
    clearTimeout(timer);
    isOverdue.value = false;
  });
}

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

/** Lets unsent drafts survive a reload. If the storage is full or forbidden, the browser still asks before it leaves the page. */
function backUpDrafts(key: string): void {
  withStorage(() => {
    for (const [path, { text, base }] of JSON.parse(sessionStorage.getItem(key) ?? '[]'))
      void thisTab.edit(path, text, base);
  });
  effect(() => void withStorage(() => sessionStorage.setItem(key, JSON.stringify(unsentDrafts()))));
}

addEventListener('beforeunload', (event) => {
  if (unsentDrafts().length > 0) event.preventDefault();
});
