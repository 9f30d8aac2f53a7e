/** Loads the files that the build prepares for the editor. */

import type { StepStart } from '@weekend/workshop/step-start';
import type { Import } from '../../server/code/strip.ts';
import type { SourceFiles } from '../../server/http-types.ts';

/** A file without its types. */
export interface CompiledFile {
  text: string;
  imports: readonly Pick<Import, 'specifier' | 'start' | 'end'>[];
}

/** Compiled files, by their paths from the repository's root. */
export type CompiledFiles = Readonly<Record<string, CompiledFile>>;

export interface EditorStage {
  name: string;
  imports: readonly string[];
  /** The path of the student's file. */
  file: string;
  stub: string;
  compiledStub: CompiledFile;
  handlers: readonly string[];
  steps: StepStart['steps'];
  /** The fields that the task's code names. The editor offers them first. */
  fields: readonly string[];
}

/** The content of each JSON file, by its name. */
export interface EditorData {
  stages: readonly EditorStage[];
  types: { options: object; files: SourceFiles };
}

/** Set by the build. The name contains a hash, so that a browser never mixes two versions of the pages. */
declare const DATA_FOLDER: string;

/** All scripts and the data folder are in `assets`. */
export const dataUrl = (path: string): string => import.meta.url.replace(/[^/]*$/, `${DATA_FOLDER}/${path}`);

const loaded = new Map<string, Promise<unknown>>();

export function loadEditorData<Name extends keyof EditorData>(name: Name): Promise<EditorData[Name]> {
  const data = loaded.get(name) ?? fetchJson(dataUrl(`${name}.json`));
  loaded.set(name, data);
  data.catch(() => loaded.delete(name));
  return data as Promise<EditorData[Name]>;
}

async function fetchJson(url: string): Promise<unknown> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url}: HTTP ${response.status}`);
  return response.json();
}
