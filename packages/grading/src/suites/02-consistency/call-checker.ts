/** Calls a student's function that returns a result and sends no messages. */
import { callStage } from '../../call-stage.ts';
import { failure } from './check.ts';

/** The function must not change its arguments, which `given` contains by name. */
export const callChecker = <Given, Answer>(name: string, given: Given, call: (given: Given) => Answer): Answer =>
  callStage(given, call, (path) => failure('argument-changed', { name, path: path.slice(1) }));
