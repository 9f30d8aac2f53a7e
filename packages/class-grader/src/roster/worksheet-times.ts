/**
 * Reads the times of Moodle's worksheet, such as `mardi 1 décembre 2026, 22:00`. All are read in one language, because a name
 * can mean two months: `listopada` is October in Croatian, and November in Polish.
 */
import { listLanguages, type TimeNames, wordsOf } from './time-names.ts';

interface Cell {
  text: string;
  words: string;
  /** Year, month and day. The month is 0 if it has a name. */
  date: readonly [number, number, number];
  clock: readonly [number, number, number];
}

/** Returns the texts as `2026-12-01-22-00-00`. Omits a text if no language fits all texts, or if those that fit disagree about it. */
export function readTimes(texts: readonly string[]): ReadonlyMap<string, string> {
  const cells = [...new Set(texts)].flatMap((text) => parseCell(text) ?? []);
  if (cells.length === 0) return new Map();

  const weekdays = listLanguages().flatMap(({ longWeekdays }) => longWeekdays);
  const usedWeekdays = weekdays.filter((name) => cells.some(({ words }) => words.includes(name)));
  const possible = listLanguages().filter(
    (names) =>
      usedWeekdays.every((name) => names.weekdays.has(name) || names.months.has(name)) &&
      cells.every((cell) => findMonth(cell, names)),
  );
  // A short weekday or a word for "p.m." can also show the language.
  const known = possible.map(({ months, weekdays, periods }) => {
    const all = new Set([...months.keys(), ...weekdays.keys(), ...periods.keys()]);
    return cells.flatMap(({ words }) => [...all].filter((name) => words.includes(name))).length;
  });
  const readings = possible
    .filter((_, i) => known[i] === Math.max(...known))
    .map((names) => cells.map((cell) => readCell(cell, names)))
    .filter((times) => !times.includes(undefined));

  return new Map(
    cells.flatMap(({ text }, i) => {
      const [time, other] = new Set(readings.map((times) => times[i]));
      return time && !other ? [[text, time]] : [];
    }),
  );
}

/** Returns `undefined` if the text has no date and time, or if day and month could be confused, as in `1/12/2026`. */
function parseCell(text: string): Cell | undefined {
  const plain = text.normalize('NFKC');
  const [clock, hour, minute, second = 0] = /(\d\d?):(\d\d)(?::(\d\d))?/.exec(plain) ?? [];
  const rest = plain.replace(clock ?? '', ' ');
  const numbers = (rest.match(/\d+/g) ?? []).map(Number);
  if (numbers.length === 2) numbers.sort((a, b) => b - a).splice(1, 0, 0);
  else if (/\d\. ?\d\d?\. ?\d{4}/.test(rest)) numbers.reverse();
  const [year = 0, month = 0, day = 0] = numbers;
  // Other years belong to another calendar.
  if (!clock || numbers.length !== 3 || year < 2000 || year > 2099) return undefined;
  const words = wordsOf(rest.replaceAll(/(?<=\d)[年月日년월일]/g, ' '));
  return { text, words, date: [year, month, day], clock: [Number(hour), Number(minute), Number(second)] };
}

/** Returns the name and the number of the month. In Spanish, `mar` is March, but Tuesday beside another month. */
function findMonth({ words, date }: Cell, { months, weekdays }: TimeNames): [string, number] | undefined {
  if (date[1] > 0) return [' ', date[1]];
  const found = [...months].filter(([name]) => words.includes(name));
  const certain = found.length > 1 ? found.filter(([name]) => !weekdays.has(name)) : found;
  return certain.every(([, month]) => month === certain[0]?.[1]) ? certain[0] : undefined;
}

/** Returns `undefined` if the date has another weekday than the text names. */
function readCell(cell: Cell, names: TimeNames): string | undefined {
  const [[year, , day], [hour, minute, second]] = [cell.date, cell.clock];
  const [monthName, month] = findMonth(cell, names) as [string, number];
  const words = cell.words.replace(monthName, ' ');
  const find = (all: ReadonlyMap<string, number>): number[] =>
    [...all].flatMap(([name, value]) => (words.includes(name) ? value : []));

  const weekdays = find(names.weekdays);
  if (weekdays.length > 0 && !weekdays.includes(new Date(Date.UTC(year, month - 1, day)).getUTCDay())) return undefined;
  const [period] = hour > 12 ? [] : find(names.periods);
  const parts = [year, month, day, period === undefined ? hour : period + (hour % 12), minute, second];
  return parts.map((part) => String(part).padStart(2, '0')).join('-');
}
