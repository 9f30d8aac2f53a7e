/** Matches submissions with the people of a roster. Never guesses: an ambiguous submission is matched with no row. */
import type { Student } from '../collect/students.ts';
import type { Person, Roster } from './roster.ts';

export interface Matching {
  /** The people by the names of their submissions. */
  people: ReadonlyMap<string, Person>;
  /** Submissions that fit several rows, or a row that another submission fits too. */
  ambiguous: readonly { student: string; people: readonly Person[] }[];
  /** Submissions that fit no row. */
  unknown: readonly string[];
}

interface Claim {
  student: string;
  people: readonly Person[];
  /** Whether the learning system itself states the student's number. */
  isCertain: boolean;
}

export function matchStudents(students: readonly Student[], roster: Roster): Matching {
  const claimOf = createClaimFinder(roster);
  const claims = students.map(claimOf);
  const byPerson = Map.groupBy(
    claims.filter(({ people }) => people.length === 1),
    ({ people }) => people[0] as Person,
  );
  const people = new Map<string, Person>();
  for (const [person, all] of byPerson) {
    const [only, other] = all.length > 1 ? all.filter(({ isCertain }) => isCertain) : all;
    if (only && !other) people.set(only.student, person);
  }
  return {
    people,
    ambiguous: claims.filter((claim) => claim.people.length > 0 && !people.has(claim.student)),
    unknown: claims.filter((claim) => claim.people.length === 0).map(({ student }) => student),
  };
}

function createClaimFinder({ system, people }: Roster): (student: Student) => Claim {
  const byId = createIndex(people, ({ id }) => [id]);
  const byKey = createIndex(people, keysOf);
  const byName = createIndex(people, (person) => [
    ...spellingsOf(person.name),
    ...keysOf(person).flatMap((key) => [key.replace(/@.*/, ''), ...spellingsOf(`${key} ${person.name}`)]),
  ]);
  return ({ name: student, id, labels, system: source }) => {
    // If the number is not in the roster, a row with the same name is another person.
    if (id !== undefined && source === system) return { student, people: byId([id]), isCertain: true };
    // Canvas and Moodle write a name into the label, which could equal the login of another person.
    const withKey = id === undefined ? byKey(labels.map(normalizeKey)) : [];
    const spellings = labels.flatMap((label) => [normalizeKey(label), ...spellingsOf(label).slice(0, 2)]);
    return { student, people: withKey.length > 0 ? withKey : byName(spellings), isCertain: false };
  };
}

function createIndex(people: readonly Person[], textsOf: (person: Person) => string[]): (texts: string[]) => Person[] {
  const pairs = people.flatMap((person) =>
    textsOf(person)
      .filter(Boolean)
      .map((text) => ({ text, person })),
  );
  const index = Map.groupBy(pairs, ({ text }) => text);
  return (texts) => [...new Set(texts.flatMap((text) => index.get(text) ?? []).map(({ person }) => person))];
}

export const normalizeKey = (key: string): string => key.normalize('NFKC').toLowerCase();

export const keysOf = ({ id, keys }: Person): string[] => [id, ...keys].filter(Boolean).map(normalizeKey);

/** Returns the sorted words of a name, then the words joined from each beginning: `lee lisa`, `lisalee`, `leelisa`. */
export function spellingsOf(name: string): string[] {
  const words = normalizeKey(name).match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
  return [words.toSorted().join(' '), ...words.map((_, i) => [...words.slice(i), ...words.slice(0, i)].join(''))];
}
