/** Reports the mistakes and events of stage 01. */
import { type Check, type CreateFailure, createCheck, createFailure } from '../../check.ts';
import { createEvent } from '../../texts/events.ts';
import { en } from './texts/en.ts';
import { events } from './texts/events.en.ts';

export const check: Check<typeof en> = createCheck(en);

export const failure: CreateFailure<typeof en> = createFailure(en);

export const event = createEvent(events);
