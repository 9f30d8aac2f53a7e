/** Finds the students of a class and what each of them submitted: a folder, an archive or single files. */
import { t } from '@weekend/messages/t';
import { type Contents, openArchives } from './archives.ts';
import { type Item, listClass } from './class-items.ts';
import { type Entry, shorten } from './entry.ts';
import { type HandInName, type Origin, parseHandInName } from './hand-in-name.ts';

export interface Student extends Origin {
  /** The unique name. */
  name: string;
  /** The texts in the file names that may be the student's name, login, number or mail address. */
  labels: readonly string[];
  handIns: readonly HandIn[];
}

type HandIn = Pick<HandInName, 'file' | 'upload'> & { item: Item };

export interface ClassFolder {
  /** The students, in the order of their file names. */
  students: readonly Student[];
  /** Files that belong to no student, such as a roster. Does not include files of the operating system. */
  ignored: readonly string[];
}

/** Reads a folder or an archive. `out`: the folder of the results. */
export async function readClassFolder(path: string, out?: string): Promise<ClassFolder> {
  const students = new Map<string, Student>();
  const ignored: string[] = [];
  for (const item of await listClass(path, out)) {
    const parsed = parseHandInName(item.name, item.kind === 'file');
    if (!parsed) {
      ignored.push(item.name);
      continue;
    }
    const { student: name, file, upload, owner, ...origin } = parsed;
    const known = students.get(owner);
    const handIns = [...(known?.handIns ?? []), { item, file, ...(upload && { upload }) }];
    students.set(owner, { ...known, ...origin, name, labels: [name], handIns });
  }
  return { students: withUniqueNames(withoutAssignment([...students.values()])), ignored };
}

/**
 * Removes the assignment from Blackboard's `Assignment_login`. Both parts may contain `_`, so the assignment is the
 * beginning that all students share. The logins could share a beginning too, so longer endings remain as labels.
 */
function withoutAssignment(students: readonly Student[]): Student[] {
  const all = students.filter(({ system }) => system === 'blackboard').map(({ name }) => name.split('_'));
  let shared = 1;
  while (all.length > 0 && all.every((parts) => parts.length > shared + 1 && parts[shared] === all[0]?.[shared]))
    shared++;
  return students.map((student) => {
    if (student.system !== 'blackboard') return student;
    const labels = Array.from({ length: shared }, (_, i) =>
      student.name
        .split('_')
        .slice(i + 1)
        .join('_'),
    );
    return { ...student, name: labels.at(all.length > 1 ? -1 : 0) as string, labels };
  });
}

/**
 * Makes duplicate names unique: adds the student's number, or uses the full file name. Ignores letter case, as some file systems
 * do. Each name becomes a folder, so `..` is replaced too.
 */
function withUniqueNames(students: readonly Student[]): Student[] {
  const key = (name: string): string => name.normalize('NFC').toLowerCase();
  const counts = Map.groupBy(students, ({ name }) => key(name));
  const used = new Set<string>();
  return students.map((student) => {
    const { id, handIns } = student;
    const isUsable = counts.get(key(student.name))?.length === 1 && !/^\.*$/.test(student.name);
    const longName = id === undefined ? (handIns[0]?.item.name ?? '') : `${student.name} (${id})`;
    let name = isUsable ? student.name : longName;
    for (let copy = 2; used.has(key(name)); copy++) name = `${longName} (${copy})`;
    used.add(key(name));
    return { ...student, name };
  });
}

/** Lists all files of a student, including those in archives. */
export async function readSubmission({ handIns }: Student): Promise<Contents> {
  const files: Entry[] = [];
  const links: string[] = [];
  for (const { item, file, upload } of handIns) {
    if (item.kind === 'link') links.push(t('hand-in-link', { file: shorten(file) }));
    else
      for (const entry of await item.list())
        files.push({ ...entry, upload, ...(item.kind === 'file' && { path: file }) });
  }
  const { entries, problems } = await openArchives(files);
  return { entries, problems: [...links, ...problems] };
}
