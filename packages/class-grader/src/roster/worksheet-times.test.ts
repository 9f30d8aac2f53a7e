/** Tests that a column of times is read in one language, or not at all. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readTimes } from './worksheet-times.ts';

const read = (...texts: string[]): (string | undefined)[] => {
  const times = readTimes(texts);
  return texts.map((text) => times.get(text));
};

test.for([
  'Tuesday, 1 December 2026, 10:00 PM',
  'Tuesday, December 1, 2026, 10:00\u202fPM',
  'Tue, 1 Dec 2026, 10:00 p.m.',
  'Extension granted until: Tuesday, 1 December 2026, 10:00 PM',
  'Dienstag, 1. Dezember 2026, 22:00',
  'Verlängert bis: Dienstag, 1. Dezember 2026, 22:00 Uhr',
  'Prolongation accordée jusqu’au mardi 1 décembre 2026, 22:00',
  'martes, 1 de diciembre de 2026, 10:00 p. m.',
  'mar, 1 dic 2026, 22:00',
  'wtorek, 1 grudnia 2026, 22:00',
  'Τρίτη, 1 Δεκεμβρίου 2026, 10:00 μμ',
  '2026年 12月 1日(火曜日) 22:00',
  '2026年 12月 1日(Tuesday) 22:00',
  '2026年12月1日 星期二 下午 10:00',
  '2026년 12월 1일 화요일, 오후 10:00',
  '01.12.2026 22:00',
  '2026/12/1 22:00',
])('reads the time %s', (text) => {
  expect(read(text)).toEqual(['2026-12-01-22-00-00']);
});

test.for([
  '1/12/2026 22:00',
  '1 December 2026',
  '46357.92',
  'Monday, 1 December 2026, 22:00',
  'Mon, 1 Dec 2026, 22:00',
  '27. listopada 2026, 23:00',
  'utorak, 27. listopadu 2026, 23:00',
  '1 ธันวาคม 2569 22:00',
])('does not read the time %s', (text) => {
  expect(read(text)).toEqual([undefined]);
});

test.for<[string[], string | undefined]>([
  [['utorak, 27. listopada 2026., 23:00'], '2026-10-27-23-00-00'],
  [['uto, 27. lis 2026. 23:00'], '2026-10-27-23-00-00'],
  [['piątek, 27 listopada 2026, 23:00'], '2026-11-27-23-00-00'],
  [['27. listopada 2026, 23:00', '2. studenoga 2026, 9:00'], '2026-10-27-23-00-00'],
  [['27 listopada 2026, 23:00', '2 grudnia 2026, 9:00'], '2026-11-27-23-00-00'],
  [['2 grudnia 2026, 9:00', '2 December 2026, 9:00'], undefined],
  [['2 December 2026, 12:05 AM', '46357.92'], '2026-12-02-00-05-00'],
])('the first time of the column %j is %s', ([column, time]) => {
  expect(read(...column)[0]).toBe(time);
});

const locales = 'en-US en-GB de de-AT fr es it pt nl sv ca pl cs hr sl hu ro el ru uk tr ja ko zh'.split(' ');

test.for(locales)('reads each time that Intl writes in %s, with long and short names', async (locale) => {
  const minutes = fc.integer({ min: 29_000_000, max: 31_000_000 });
  const style = fc.constantFrom('long', 'short');
  const property = fc.property(minutes, style, (minute, weekday) => {
    const date = new Date(minute * 60_000);
    const month = ['cs', 'pt'].includes(locale) ? 'long' : weekday;
    const day = date.toLocaleString(locale, { weekday, day: 'numeric', month, year: 'numeric', timeZone: 'UTC' });
    const text = `${day}, ${date.toLocaleString(locale, { timeStyle: 'short', timeZone: 'UTC' })}`;
    expect(read(text), text).toEqual([date.toISOString().slice(0, 19).replaceAll(/\D/g, '-')]);
  });
  await fc.assert(property, { seed: 1, numRuns: 40 });
});

test.for(['long', 'short'] as const)('reads the %s name of each English month without a weekday', (style) => {
  for (let month = 1; month <= 12; month++) {
    const name = new Date(2026, month - 1).toLocaleString('en', { month: style });
    expect(read(`5 ${name} 2026 10:00`)).toEqual([`2026-${String(month).padStart(2, '0')}-05-10-00-00`]);
  }
});
