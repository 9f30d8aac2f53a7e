/** Stores the draft and the earlier versions of one file in a folder: `draft.json`, and `KIND-HASH.txt` for each version. */
import { hash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { tryReadJson, writeFileAtomic } from '@weekend/system/files/atomic-file';
import type { Draft } from './types.ts';
import { isWorthKeeping, maxVersions, type Version } from './versions.ts';

type Kind = 'earlier' | NonNullable<Version['reason']>;

const draftName = 'draft.json';

export function parseDraft(value: unknown): Draft | undefined {
  const { text, base, tab } = Object(value);
  return [text, base, tab].every((each) => typeof each === 'string') ? { text, base, tab } : undefined;
}

export const readDraft = (folder: string): Draft | undefined => parseDraft(tryReadJson(join(folder, draftName)));

/** Replaces the draft. The draft of another tab becomes a version. */
export function storeDraft(folder: string, { text, base, tab }: Draft): void {
  const old = readDraft(folder);
  if (old && old.text !== text) {
    if (old.tab !== tab) keepText(folder, 'unsaved', old.text);
    else if (isWorthKeeping({ at: Date.now(), text: old.text }, text, listVersions(folder)[0]))
      keepText(folder, 'earlier', old.text);
  }
  writeFileAtomic(join(folder, draftName), JSON.stringify({ version: 1, text, base, tab }));
}

export const removeDraft = (folder: string): void => rmSync(join(folder, draftName), { force: true });

/** Adds a version. Only the number of `earlier` versions is limited: the student has seen them and changed them. */
export function keepText(folder: string, kind: Kind, text: string): void {
  if (text === '') return;
  writeFileAtomic(join(folder, `${kind}-${hash('sha256', text).slice(0, 16)}.txt`), text);
  const earlier = listVersions(folder).filter((each) => each.kind === 'earlier');
  for (const { file } of earlier.slice(maxVersions)) rmSync(file);
}

/** Returns the versions, newest first. */
export const readVersions = (folder: string): Version[] =>
  listVersions(folder).map(({ file, at, kind }) => ({
    at,
    text: readFileSync(file, 'utf8'),
    ...(kind !== 'earlier' && { reason: kind }),
  }));

function listVersions(folder: string): { file: string; at: number; kind: Kind }[] {
  const versions = (existsSync(folder) ? readdirSync(folder) : []).flatMap((name) => {
    const kind = /^(earlier|unsaved|replaced)-\w+\.txt$/.exec(name)?.[1] as Kind | undefined;
    const file = join(folder, name);
    return kind ? [{ file, kind, at: statSync(file).mtimeMs }] : [];
  });
  return versions.sort((a, b) => b.at - a.at);
}
