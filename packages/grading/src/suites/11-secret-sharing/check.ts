/** Reports the mistakes of stage 11. */
import { type Check, createCheck, createFailure } from '../../check.ts';
import { en } from './texts/en.ts';

export const check: Check<typeof en> = createCheck(en);

export const failure = createFailure(en);
