/** Tests that the ring has room for its nodes and their messages. */
import { expect, test } from 'vitest';
import { type Box, findFreeBox, layOutRing, layOutWideRing, type Point, pathBetween, ringWidth } from './geometry.ts';

const namesOf = (count: number) => Array.from({ length: count }, (_, i) => `n${i + 1}`);

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9])('%i nodes and a client fit the ring without touching', (count) => {
  for (const hasClient of [false, true]) {
    const { height, places } = layOutRing(namesOf(count), hasClient);
    const points = [...places.values()];
    expect(points).toHaveLength(count + Number(hasClient));
    for (const [i, [x, y]] of points.entries()) {
      expect(Math.min(x, y, ringWidth - x, height - y)).toBeGreaterThanOrEqual(34);
      for (const [otherX, otherY] of points.slice(0, i)) expect(Math.hypot(x - otherX, y - otherY)).toBeGreaterThan(70);
    }
  }
});

test.each([1, 2, 3, 4, 5, 6, 7, 8, 9])('%i nodes do not touch on the wide ring', (count) => {
  const points = [...layOutWideRing(namesOf(count)).places.values()];
  expect(points).toHaveLength(count);
  for (const [i, [x, y]] of points.entries())
    for (const [otherX, otherY] of points.slice(0, i)) expect(Math.hypot(x - otherX, y - otherY)).toBeGreaterThan(70);
});

test('the labels of two crossing messages do not cover each other', () => {
  const [n1, n2, n3, n4] = [...layOutRing(namesOf(4), false).places.values()] as [Point, Point, Point, Point];
  const first = findFreeBox(pathBetween(n1, n3), 80, [], false);
  const isApart = ({ centre: [x, y] }: Box) =>
    Math.abs(x - first.centre[0]) >= 80 || Math.abs(y - first.centre[1]) >= 22;
  expect(isApart(findFreeBox(pathBetween(n2, n4), 80, [], false))).toBe(false);
  expect(isApart(findFreeBox(pathBetween(n2, n4), 80, [first], false))).toBe(true);
});
