/** Reports a mistake of stage 12: `check(score > 0, 'wrong-score', { … })`. */

import { type Check, createCheck, createFailure } from '../check.ts';
import { createEvent } from '../texts/events.ts';
import { mistakeRules } from './mistake-rules.ts';
import { en } from './texts/en.ts';

export const check: Check<typeof en> = createCheck(en, mistakeRules);

export const failure = createFailure(en, mistakeRules);

export const event = createEvent(en.events);
