/** Keeps the student's record in `.weekend`. It has no rules: see `../student`. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { tryRead, tryReadJson, withLock, writeFileAtomic, writeJson } from '@weekend/system/files/atomic-file';
import { stages } from '../stages.ts';
import { apply, type StudentEvent } from '../student/apply.ts';
import type { Student } from '../student/record.ts';
import { newStudent } from '../student/record.ts';
import { listChanged, parseStart, serializeStart } from '../student/stored-json.ts';
import { type StudentView, view } from '../student/view.ts';
import { progressChanges } from './changes.ts';
import { endingsFile, readEndings, writeEndings } from './formats/endings-file.ts';
import { readGrades, writeGrades } from './formats/progress-file.ts';
import { lineupFile, readSkips, writeSkips } from './formats/skip-files.ts';
import { untouchedWork, workIn } from './read-work.ts';
import { type WorkspacePaths, workspacePaths } from './workspace-paths.ts';

export { progressFile, setAsideDamagedProgress } from './formats/progress-file.ts';

export const viewStudent = (at: WorkspacePaths = workspacePaths): StudentView => view(read(at), workIn(at));

/** Reads neither `.weekend` nor the exercises, so a built site contains nothing of the mentor's own work. */
export const viewNewStudent = (): StudentView => view(newStudent, untouchedWork);

/** Throws if the record cannot be written. */
export function dispatch(event: StudentEvent, at: WorkspacePaths = workspacePaths): void {
  withLock(at.home, () => {
    const before = read(at);
    write(at, before, apply(before, event, workIn(at)));
  });
  if (event.kind !== 'opened-hints') progressChanges.emit('change');
}

/** Returns false if the record cannot be written, so that a full disk does not hide a report or a result. */
export function tryDispatch(event: StudentEvent, at: WorkspacePaths = workspacePaths): boolean {
  try {
    dispatch(event, at);
    return true;
  } catch {
    return false;
  }
}

/** Returns the files with which another process can change the next step without a grade. */
export const listWatchedFiles = ({ home }: WorkspacePaths): string[] => [endingsFile(home), lineupFile(home)];

/** A damaged file counts as empty. */
function read({ home }: WorkspacePaths): Student {
  const reached = stages.filter(({ name }) => existsSync(startFile(home, name)));
  const hints = Object.entries(tryReadJson(hintsFile(home)) ?? {});
  return {
    grades: readGrades(home) ?? {},
    starts: Object.fromEntries(reached.map(({ name }) => [name, parseStart(tryRead(startFile(home, name)))])),
    skips: readSkips(home),
    hints: Object.fromEntries(hints.filter(([, count]) => Number.isInteger(count))) as Student['hints'],
    endings: readEndings(home),
  };
}

function write(at: WorkspacePaths, before: Student, after: Student): void {
  const { home } = at;
  if (after.grades !== before.grades) writeGrades(home, after.grades);
  for (const [name, start] of listChanged(before.starts, after.starts))
    writeFileAtomic(startFile(home, name), serializeStart(start));
  writeSkips(at, listChanged(before.skips, after.skips));
  if (after.hints !== before.hints) writeJson(hintsFile(home), after.hints);
  if (after.endings !== before.endings) writeEndings(home, after.endings);
}

const startFile = (home: string, stage: string): string => join(home, 'steps', `${stage}.json`);

const hintsFile = (home: string): string => join(home, 'hints.json');
