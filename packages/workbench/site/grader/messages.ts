/** The messages between the page and the grading worker. */
import type { ChildEvent, Job } from '@weekend/runner/isolation/events';
import type { CompiledFiles } from '../../app/editor/data.ts';
import type { Module, SourceFiles } from '../../server/http-types.ts';

export interface GraderRequest {
  job: Job;
  sources: SourceFiles;
  files: CompiledFiles;
  /** The reference solutions and checkpoints, for blame and scenes. */
  solutions: readonly Module[];
  /** Whether the student's code regularly reports the line that it runs. */
  reportsPosition: boolean;
}

/** The shortest time between two reports of the position. */
export const positionIntervalMs = 100;

/** The worker sends each event as JSON, like the child process. */
export type GraderEvent =
  | ChildEvent
  | { kind: 'printed'; text: string }
  /** `frame` has the format of a line in a stack trace. */
  | { kind: 'position'; frame: string }
  | { kind: 'exit' };
