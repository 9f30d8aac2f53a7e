/** Reports the mistakes and events of stage 06. */
import { type Check, type CreateFailure, createCheck, createFailure } from '../../check.ts';
import { createEvent } from '../../texts/events.ts';
import { en } from './texts/en.ts';

export const check: Check<typeof en> = createCheck(en, { 'argument-changed': () => ({ isNote: true }) });

export const failure: CreateFailure<typeof en> = createFailure(en);

export const event = createEvent(en.events);
