/** Lists the names of months, weekdays and halves of the day in each language that `Intl` knows. */

/** Each name has the form of `wordsOf`. */
export interface TimeNames {
  /** January is 1. */
  months: ReadonlyMap<string, number>;
  /** Sunday is 0. */
  weekdays: ReadonlyMap<string, number>;
  longWeekdays: readonly string[];
  /** The hour at which the half of the day begins. */
  periods: ReadonlyMap<string, number>;
}

/** Returns the words in lower case, with a space before and after each: ` p m ` for `P. M.`. */
export const wordsOf = (text: string): string =>
  ` ${text.normalize('NFKC').toLowerCase().replaceAll('.', '')} `.replaceAll(/[^\p{L}\p{M}]+/gu, ' ');

const letters: readonly string[] = [...'abcdefghijklmnopqrstuvwxyz'];

/** Languages and regions with names that no two-letter code has. */
const variants: readonly string[] = ['fil', 'en-GB', 'de-AT', 'es-MX', 'fr-CA', 'pt-PT', 'sr-Latn', 'zh-TW'];

let languages: readonly TimeNames[] | undefined;

export function listLanguages(): readonly TimeNames[] {
  // In Sesotho, `Jan` is June, which would make that name unclear in all other languages.
  const codes = letters.flatMap((first) => letters.map((second) => first + second)).filter((code) => code !== 'st');
  languages ??= Intl.DateTimeFormat.supportedLocalesOf([...codes, ...variants]).map(namesOf);
  return languages;
}

function namesOf(locale: string): TimeNames {
  const list = (options: Intl.DateTimeFormatOptions, part: string, dates: readonly number[]): [string, number][] => {
    const format = new Intl.DateTimeFormat(locale, { ...options, calendar: 'gregory', timeZone: 'UTC' });
    return dates
      .map((date) => wordsOf(format.formatToParts(date).find(({ type }) => type === part)?.value ?? ''))
      .flatMap((name, i): [string, number][] => (name === ' ' ? [] : [[name, i]]));
  };
  const firstDays = Array.from({ length: 12 }, (_, month) => Date.UTC(2023, month));
  // 2023 began on a Sunday.
  const week = Array.from({ length: 7 }, (_, day) => Date.UTC(2023, 0, day + 1));

  // Some languages inflect the name of a month beside a day.
  const months = (['long', 'short'] as const)
    .flatMap((month) => [{ month }, { month, day: 'numeric' } as const])
    .flatMap((options) => list(options, 'month', firstDays));
  const longWeekdays = list({ weekday: 'long' }, 'weekday', week);
  const periods = list({ hour: 'numeric', hour12: true }, 'dayPeriod', [9 * 3_600_000, 15 * 3_600_000]);
  // Moodle can write AM and PM in any language.
  periods.push([' am ', 0], [' pm ', 1]);
  return {
    months: new Map(months.map(([name, i]) => [name, i + 1])),
    weekdays: new Map([...longWeekdays, ...list({ weekday: 'short' }, 'weekday', week)]),
    longWeekdays: longWeekdays.map(([name]) => name),
    periods: new Map(periods.map(([name, i]) => [name, 12 * i])),
  };
}
