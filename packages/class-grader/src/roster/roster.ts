/** Reads a roster: a gradebook of Canvas or Blackboard, Moodle's grading worksheet, or any list of students. */
import { readFileSync } from 'node:fs';
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/workshop/errors';
import { type BlackboardColumns, findBlackboardColumns } from './blackboard.ts';
import { findColumn, findColumns, findMoodleColumns, type MoodleColumns, plainName } from './columns.ts';
import { parseCsv, type Row, type Table } from './parse-csv.ts';

export type Roster = { head: Row; people: readonly Person[] } & (
  | { system: 'canvas' | 'list' }
  | { system: 'blackboard'; columns: BlackboardColumns }
  | { system: 'moodle'; columns: MoodleColumns }
);

export interface Person {
  row: Row;
  name: string;
  /** The number in the learning system. Empty if the roster has none. */
  id: string;
  /** Logins, student numbers and mail addresses. */
  keys: readonly string[];
  /** Only from Moodle: the highest grade, the time of submission, and whether it was late. */
  maximum?: number;
  submitted?: string;
  isLate?: boolean;
}

export function readRoster(file: string): Roster {
  try {
    return parseRoster(readFileSync(file));
  } catch (error) {
    throw new UserError(t('roster-unreadable', { file, why: (error as Error).message }));
  }
}

/** Throws an `Error` with the cause if the bytes are not a roster. */
export function parseRoster(bytes: Buffer): Roster {
  const table = parseCsv(bytes, isHead);
  const columns = findMoodleColumns(table.head, table.rows[0] ?? []);
  const roster = columns ? moodleRoster(table, columns) : otherRoster(table);
  if (roster.people.length === 0) throw new Error(t('roster-empty'));
  return roster;
}

function isHead(row: Row, next: Row): boolean {
  const hasKey = findColumn(row, 'id') >= 0 || findColumn(row, 'key') >= 0;
  const known = (['id', 'key', 'name', 'lastName', 'grade'] as const).flatMap((kind) => findColumns(row, kind));
  return (hasKey && known.length > 1) || findMoodleColumns(row, next) !== undefined;
}

function otherRoster({ head, rows }: Table): Roster {
  if (findColumn(head, 'maximum') >= 0) throw new Error(t('roster-no-grade'));
  const idColumn = findColumn(head, 'id');
  const isCanvas = idColumn >= 0 && head.some((name) => /^(student|section|sis(user|login)id)$/.test(plainName(name)));
  // Canvas's rows "Points Possible" and "Manual Posting" have neither a number nor a login.
  const people = rows
    .map((row) => personOf(head, row, withoutFormat(row[idColumn] ?? '')))
    .filter(({ id, keys, name }) => id !== '' || keys.length > 0 || (!isCanvas && name !== ''));
  const damaged = isCanvas && people.find(({ id }) => !/^\d*$/.test(id));
  if (damaged) throw new Error(t('roster-bad-number', { value: damaged.id, column: head[idColumn] ?? '' }));
  const columns = !isCanvas && findBlackboardColumns(head);
  if (columns) return { system: 'blackboard', head, columns, people };
  return { system: isCanvas ? 'canvas' : 'list', head, people };
}

function moodleRoster({ head, rows }: Table, columns: MoodleColumns): Roster {
  if (findColumn(head, 'scale') >= 0) throw new Error(t('roster-scale'));
  const people = rows.flatMap((row): Person[] => {
    const id = /\d+$/.exec(row[columns.id]?.normalize('NFKC') ?? '')?.[0];
    if (id === undefined || row.filter(Boolean).length === 1) return [];
    const person = personOf(head, row, id);
    return [
      {
        ...person,
        name: person.name || (row[columns.id] as string),
        ...(columns.maximum >= 0 && { maximum: parseMaximum(row[columns.maximum] ?? '', head[columns.maximum] ?? '') }),
        submitted: row[findColumn(head, 'submitted')] ?? '',
        isLate: /\blate\b|spät|遅/i.test(row[findColumn(head, 'status')] ?? ''),
      },
    ];
  });
  return { system: 'moodle', head, columns, people };
}

function parseMaximum(value: string, column: string): number {
  const text = withoutFormat(value);
  // Refuses 1,200 and 1.200, which can mean two numbers.
  const maximum = /^\d+([.,](\d\d?|\d{4,5}))?$/.test(text) ? Number(text.replace(',', '.')) : 0;
  if (maximum === 0) throw new Error(t('roster-bad-number', { value, column }));
  return maximum;
}

function personOf(head: Row, row: Row, id: string): Person {
  const cell = (kind: 'name' | 'firstName' | 'lastName'): string => row[findColumn(head, kind)] ?? '';
  const name = [cell('lastName') || cell('name'), cell('firstName')].filter(Boolean).join(', ');
  const mails = row.filter((each) => /^[^\s@]+@[^\s@]+$/.test(each));
  const keys = findColumns(head, 'key').map((i) => withoutFormat(row[i] ?? ''));
  return { row, name, id, keys: [...keys, ...mails].filter(Boolean) };
}

/** Removes what spreadsheets add to a number: `'101`, `="101"`, `101.0`. */
const withoutFormat = (cell: string): string =>
  cell
    .normalize('NFKC')
    .replace(/^'|^="(.*)"$/, '$1')
    .replace(/^(\d+)[.,]00?$/, '$1');
