/** The messages between the page and the worker that runs the students' code, as plain data. */

import type { Millis } from '@weekend/protocol';
import type { RunAddress, RunEvent, StageName, TimerView, UserAction, View } from '../../../../run/index.ts';
import type { Drawing } from '../draw.ts';

/**
 * The URLs of the modules with students' code and reference solutions. `keyOf` creates the keys, such as `mine
 * election`.
 */
export type CodeUrls = Record<string, string>;

export type Command =
  /** Opens a run from its address, at event `index`. */
  | { kind: 'open'; run: RunAddress; code: CodeUrls; index?: number }
  | { kind: 'reload'; code: CodeUrls }
  | { kind: 'advance'; until: Millis }
  | { kind: 'step' | 'back' | 'important-event' }
  | { kind: 'seek'; index: number }
  | { kind: 'switch'; branch: number }
  | { kind: 'act'; action: UserAction }
  | { kind: 'delay'; id: number; extra: Millis }
  | { kind: 'select'; node: string | undefined }
  | { kind: 'draw' }
  | { kind: 'export' };

export type Answer =
  | { kind: 'scene'; scene: Scene }
  | ({ kind: 'drawing' } & Drawing)
  | { kind: 'exported'; json: string }
  /** A module could not be loaded, or has the wrong exports. */
  | { kind: 'not-loaded'; key: string; why: NotLoadedWhy }
  /** An internal error. */
  | { kind: 'internal-error'; message: string };

export type FromWorker =
  | { kind: 'answer'; to: number; answer: Answer }
  /** The first message of a new worker. Later, it shows that the worker still responds. */
  | { kind: 'alive' }
  /** Student code is about to run after event `index`. `loading` is the key of a module that is about to load. */
  | { kind: 'about'; index: number; what: Upcoming; loading?: string };

export type NotLoadedWhy =
  { kind: 'no-file' } | { kind: 'failed'; message: string } | { kind: 'no-export'; name: string };

/** The next event. */
export type Upcoming =
  | { kind: 'message'; message: string; from: string; to: string }
  | { kind: 'timer'; timer: TimerView['timer']; node: string }
  | { kind: 'boot' | 'load' | 'nothing' };

export interface ToWorker {
  id: number;
  command: Command;
}

/** Everything that the page shows of a run at one moment. */
export interface Scene {
  view: View;
  index: number;
  branch: number;
  branches: BranchView[];
  /** The indexes of the events at which the user acted in this branch, for example stopped a node. */
  actionIndexes: number[];
  /** The query part of the page's URL. */
  query: string;
  /** The new events, or all stored events if the page's last event no longer exists. */
  newEvents: RunEvent[];
  isNewRun: boolean;
  /** Set if the run has stayed where it was, because the command found no important event. */
  isCalm?: true;
  /** The message of the broken invariant. */
  broken?: string;
  /** The error of a handler. `stage` is only set if the student's file of this stage has caused it. */
  thrown?: { node: string; message: string; encoded?: string; stage?: StageName; isNotWritten: boolean };
  /** The state of the selected node. */
  selected?: { node: string; state: unknown };
  /** The next event. */
  next: Upcoming;
}

interface BranchView {
  id: number;
  length: number;
  origin?: { branch: number; index: number };
}
