/** Tests that lost messages stay visible long enough to be noticed. */
import { beforeEach, expect, test, vi } from 'vitest';
import type { LostView, RunEvent } from '../../../run/index.ts';
import { addLostMessage, forgetLost, showsReason, strength, visibleLostMessages } from './lost-messages.ts';

const loss = (id: number): LostView => ({
  id,
  from: 'n1',
  to: 'n2',
  label: ['RequestVote'],
  term: 1,
  isReply: false,
  why: 'cut',
});
const event = (index: number, ...ids: number[]): RunEvent =>
  ({ index, at: index, text: '', weight: 'plain', election: [], changes: [], lost: ids.map(loss) }) as RunEvent;
const idsAt = (now: number) => visibleLostMessages(now).map(({ id }) => id);

let now = 0;
beforeEach(() => {
  forgetLost();
  vi.spyOn(performance, 'now').mockImplementation(() => now);
});

test('while the run plays, a lost message stays visible for a second and fades out', () => {
  now = 1000;
  addLostMessage(1, [event(1, 7)], true);
  now = 1900;
  addLostMessage(3, [event(2), event(3, 8)], true);
  expect(idsAt(1900)).toEqual([7, 8]);
  expect(visibleLostMessages(1900).map((each) => strength(each, 1900) < 1)).toEqual([true, false]);
  expect(idsAt(2150)).toEqual([8]);
  expect(idsAt(4000)).toEqual([]);
});

test('while the run is paused, the lost messages of the selected event stay visible', () => {
  addLostMessage(5, [event(4, 1), event(5, 2, 3)], false);
  expect(idsAt(1e9)).toEqual([2, 3]);
  // Selecting a node adds no event to the run, so the index stays the same.
  addLostMessage(5, [], false);
  expect(idsAt(1e9)).toEqual([2, 3]);
  addLostMessage(4, [event(4, 1)], false);
  expect(idsAt(1e9)).toEqual([1]);
});

test('while the run plays, only a random loss shows its reason', () => {
  const lost = (['lost', 'cut', 'down'] as const).map((why, id) => ({ ...loss(id), why }));
  addLostMessage(1, [{ ...event(1), lost }], true);
  expect(visibleLostMessages(now).map(showsReason)).toEqual([true, false, false]);
  addLostMessage(2, [{ ...event(2), lost }], false);
  expect(visibleLostMessages(now).map(showsReason)).toEqual([true, true, true]);
});
