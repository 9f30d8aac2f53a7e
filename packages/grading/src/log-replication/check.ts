/** Reports the mistakes of stage 04. */

import { type Check, type CreateFailure, createCheck, createFailure } from '../check.ts';
import { mistakeRules } from './mistake-rules.ts';
import { en } from './texts/en.ts';

export const check: Check<typeof en> = createCheck(en, mistakeRules);

export const failure: CreateFailure<typeof en> = createFailure(en, mistakeRules);
