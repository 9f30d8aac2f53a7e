import { expect, test } from 'vitest';
import { reportsLostData } from './lost-data.ts';

test('an error that the student’s file throws while it loads reports no lost data', () => {
  expect(reportsLostData('Cannot load the protocol own.ts: Error: the config is missing')).toBe(false);
  expect(reportsLostData('Cannot use the data folder /data: it is damaged (a reason).')).toBe(true);
});
