/**
 * Calculates the coordinates of 100 PlanetLab hosts. The measured times lie in a folder beside the repository, which
 * may be missing.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { medianError } from '@weekend/grading/coordinates';
import { expect, test } from 'vitest';
import { coordinates } from './coordinates.ts';

const file = join(import.meta.dirname, '..', '..', '..', 'shared', 'data', 'rtt', 'planetlab-100.csv');

test('half of the estimates are wrong by at most 11 %, as in the paper', { tags: ['planetlab'] }, () => {
  const lines = readFileSync(file, 'utf8').trim().split('\n');
  const times = lines.map((line) => line.split(',').map(Number));
  expect(times).toHaveLength(100);
  expect(medianError(coordinates, times, { rounds: 320, seed: 1, slowShare: 0 })).toBeLessThanOrEqual(0.11);
});
