/** Reports a mistake of stage 12: `check(score > 0, 'wrong-score', { … })`. */

import { type Check, createCheck, createFailure, type MistakeRules } from '../../check.ts';
import { createEvent } from '../../texts/events.ts';
import { en } from './texts/en.ts';

/** The mistakes that do not fail each milestone that finds them. These rules decide points. */
const mistakeRules: MistakeRules<typeof en> = {
  'changed-argument': ({ isOnlySorted }) => ({ isNote: isOnlySorted === true }),
};

export const check: Check<typeof en> = createCheck(en, mistakeRules);

export const failure = createFailure(en, mistakeRules);

export const event = createEvent(en.events);
