/** Reports the mistakes and events of stage 08. */
import { type Check, type CreateFailure, createCheck, createFailure } from '../../check.ts';
import { createEvent } from '../../texts/events.ts';
import { events as snapshotEvents } from '../07-snapshots/texts/events.en.ts';
import { en } from './texts/en.ts';

export const check: Check<typeof en> = createCheck(en);

export const failure: CreateFailure<typeof en> = createFailure(en);

export const event = createEvent({ ...snapshotEvents, ...en.events });
