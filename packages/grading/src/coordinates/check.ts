/** Reports the mistakes of stage 10. */

import { type Check, createCheck, createFailure } from '../check.ts';
import { mistakeRules } from './mistake-rules.ts';
import { en } from './texts/en.ts';

export const check: Check<typeof en> = createCheck(en, mistakeRules);

export const failure = createFailure(en, mistakeRules);
