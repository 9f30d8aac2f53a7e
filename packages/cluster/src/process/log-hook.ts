/** Runs inside a node before its program, and limits the file `log` in the folder of its `ControlledProcess`. */
import { join } from 'node:path';
import { isMainThread } from 'node:worker_threads';
import { limitLog } from './log-limit.ts';

if (isMainThread) limitLog(join(String(process.env.CONTROL_FOLDER), 'log'));
