/** The files that `weekend site` prepares for the browser. */
import type { Picture, PlayedScene } from '@weekend/lessons/scenes';
import { type CompiledFiles, type EditorData, loadEditorData } from '../app/editor/data.ts';
import type { BookIndex, Module, StageCard, TaskPage } from '../server/http-types.ts';

/** The content of each JSON file, by its name. */
export interface SiteData extends EditorData {
  solutions: { modules: readonly Module[]; files: CompiledFiles };
  welcome: Picture;
  'tests-hash': string;
  [name: `goals/${string}`]: readonly PlayedScene[];
  [name: `cards/${string}`]: readonly StageCard[];
  [name: `book/${string}`]: BookIndex;
  [name: `task/${string}`]: TaskPage;
  /** As HTML. */
  [name: `ending/${string}`]: string;
}

export const loadData = loadEditorData as <Name extends keyof SiteData>(name: Name) => Promise<SiteData[Name]>;
