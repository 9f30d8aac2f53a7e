/** Reports the mistakes and events of stage 07. */

import { type Check, type CreateFailure, createCheck, createFailure } from '../check.ts';
import { createEvent } from '../texts/events.ts';
import { mistakeRules } from './mistake-rules.ts';
import { en } from './texts/en.ts';

export const check: Check<typeof en> = createCheck(en, mistakeRules);

export const failure: CreateFailure<typeof en> = createFailure(en, mistakeRules);

export const event = createEvent(en.events);
