/** What the child process passes to the tasks that repeat a failure. */
import type { RandomOptions, TestEnvironment } from '@weekend/grading';
import type { Handlers } from '@weekend/grading/stages';
import type { ChildEvent, Job } from './events.ts';

export interface Session {
  job: Job;
  /** The student's stage, as it is graded. */
  stage: Handlers;
  randomOptions: RandomOptions;
  environment: TestEnvironment;
  /** Returns the stage that a module exports, with the checks that a graded stage has. */
  stageOf(module: Handlers): Handlers;
  report(event: ChildEvent): void;
}
