/** The place where the editor keeps the student's files: the disk in the workbench, the browser on the static site. */
import type { FunctionComponent } from 'preact';
import type { Version } from '../../server/editor/versions.ts';
import type { SourceFiles } from '../../server/http-types.ts';
import type { EditorStage } from './data.ts';

interface OpenFile {
  stages: readonly EditorStage[];
  stage: EditorStage;
  file: string;
}

export type MenuItem = [label: string, act: () => unknown];

export interface Workspace {
  /** Prepares the files before a pane appears. */
  open(): Promise<void>;
  /** Returns the stage's own file first, then its helper files. */
  filesOf(stage: EditorStage): SourceFiles;
  /** Returns whether new text could be lost, so that the editor must take none. */
  isReadOnly(): boolean;
  edit(file: string, text: string): void;
  /** Returns the earlier versions, newest first. */
  versionsOf(file: string): Promise<Version[]>;
  /** Returns false if there is no room for another version. */
  keepsVersions(): boolean;
  /** Keeps the `current` text as a version, and replaces it. `stage` is the name of the file's stage. */
  restore(file: string, text: string, current: string, stage: string): void;
  isSaved(stage: EditorStage): boolean;
  saveAndGrade(stage: EditorStage): Promise<void>;
  menuItems(open: OpenFile): MenuItem[];
  /** The text in the toolbar. */
  Status: FunctionComponent<OpenFile>;
  Notices: FunctionComponent<OpenFile>;
}
