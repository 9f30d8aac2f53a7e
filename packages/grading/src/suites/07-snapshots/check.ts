/** Reports the mistakes and events of stage 07. */

import { type Check, type CreateFailure, createCheck, createFailure, type MistakeRules } from '../../check.ts';
import { createEvent } from '../../texts/events.ts';
import { en } from './texts/en.ts';

/** The mistakes that do not fail each milestone that finds them. These rules decide points. */
const mistakeRules: MistakeRules<typeof en> = {
  'needless-parts': () => ({ isNote: true }),
  'wrong-first-part': () => ({ isNote: true }),
};

export const check: Check<typeof en> = createCheck(en, mistakeRules);

export const failure: CreateFailure<typeof en> = createFailure(en, mistakeRules);

export const event = createEvent(en.events);
