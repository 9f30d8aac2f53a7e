/** Reports the mistakes of stage 08. */
import { type Check, createCheck } from '../check.ts';
import { en } from './texts/en.ts';

export const check: Check<typeof en> = createCheck(en);
