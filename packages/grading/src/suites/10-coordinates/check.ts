/** Reports the mistakes of stage 10. */

import { type Check, createCheck, createFailure, type MistakeRules } from '../../check.ts';
import { en } from './texts/en.ts';

/** The mistakes that do not fail each milestone that finds them. These rules decide points. */
const mistakeRules: MistakeRules<typeof en> = {
  'valid-ignored': () => ({ isNote: true }),
  'too-many-times': () => ({ isNote: true }),
};

export const check: Check<typeof en> = createCheck(en, mistakeRules);

export const failure = createFailure(en, mistakeRules);
