/** Tests the values of each call in the editor of the local workbench. */

import { afterAll, beforeAll, describe, test } from 'vitest';
import { checkCalls, checkCallsWithoutEvents, checkLongRun, checkScrolling } from './follow-calls.ts';
import { startVisit, type Visit } from './visit.ts';
import { openWhole, type Whole } from './whole-repository.ts';

describe('the values of calls', { timeout: 300_000, tags: ['browser'] }, () => {
  let whole: Whole;
  let walk: Visit;
  beforeAll(async () => {
    whole = await openWhole();
    walk = await startVisit(`${whole.link}#/grade/election`);
  }, 300_000);
  afterAll(async () => {
    await walk?.browser.close();
    await whole?.stop();
  });

  test('appear when the student selects an event, and wrap below their lines', () =>
    checkCalls(walk.page, `${walk.origin}/`));

  test('come into view with their event, also on a phone', () => checkScrolling(walk.page, `${walk.origin}/`));

  test('add their event to the diagram of a long run', () => checkLongRun(walk.page, `${walk.origin}/`));

  test('appear in a stage without events, but only if the failure repeats', () =>
    checkCallsWithoutEvents(walk.page, `${walk.origin}/`));
});
