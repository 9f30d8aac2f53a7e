/** Reports the mistakes and events of stage 99. */
import { type CreateFailure, createFailure } from '../../check.ts';
import { createEvent } from '../../texts/events.ts';
import { en } from './texts/en.ts';

export const failure: CreateFailure<typeof en> = createFailure(en, { 'inherited-key': () => ({ isNote: true }) });

export const event = createEvent(en.events);
