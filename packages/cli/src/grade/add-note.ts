/** Adds a note of the command to a grade, which may already have a note of the grader. */
import type { Grade } from '@weekend/workshop/grade';

/** Puts `note` before the grade's own note, so that neither hides the other. */
export function addNote(grade: Pick<Grade, 'note' | 'encodedNote'>, note: string | undefined): void {
  if (note === undefined) return;
  grade.note = grade.note === undefined ? note : `${note} ${grade.note}`;
  // Reports show `encodedNote` if it exists, and `--json` prints both keys.
  if (grade.encodedNote !== undefined) grade.encodedNote = `${note} ${grade.encodedNote}`;
}
