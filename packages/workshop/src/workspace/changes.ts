/** Announces that this process has changed the student's progress. Each command loads this file, so it imports no other one. */
import { EventEmitter } from 'node:events';

export const progressChanges: EventEmitter<{ change: [] }> = new EventEmitter();
