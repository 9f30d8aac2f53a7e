/**
 * Creates the submissions of forty students. All contain the same solution of the election stage, but their files and
 * folders differ, as learning systems and computers change them.
 */
import { mkdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from '@weekend/system/paths';
import { tar, tarGz, zip } from './archives.ts';

/** A form of submission, and the student that the report should show for it. */
export interface HandInForm {
  /** The name that the report should show. */
  student: string;
  files: Readonly<Record<string, Content>>;
  /** Set if the submission cannot be graded: the expected reason. */
  ungraded?: RegExp;
}

type Content = string | Buffer | { data: string | Buffer; minute: number };

const finished = readFileSync(join(root, 'solutions/03-election/election.ts'), 'utf8');
const stub = readFileSync(join(root, 'packages/workshop/stubs/election.ts.txt'), 'utf8');

const utf16le = Buffer.from(`\ufeff${finished}`, 'utf16le');
/** Contains a comment in Shift_JIS: 過半数の票でリーダーになる. */
const shiftJis = Buffer.concat([
  Buffer.from('// '),
  Buffer.from('89df94bc909482cc955b82c583838a815b835f815b82c982c882e9', 'hex'),
  Buffer.from(`\n${finished.replaceAll(/[^\x20-\x7e\n]/g, '-')}`),
]);

const timeAt = (minute: number): Date => new Date(2026, 11, 18, 10, minute);
const inStageFolder = (data: string | Buffer, name = 'election.ts') => ({ name, data, modified: timeAt(30) });

export async function fortyHandIns(): Promise<HandInForm[]> {
  const handIn = (student: string, path: string, content: Content = finished): HandInForm => ({
    student,
    files: { [path]: content },
  });
  const older = { data: finished.replace('state', 'state '), minute: 1 };
  return [
    // Submitted as folders.
    handIn('folder', 'folder/election.ts'),
    handIn('stage-folder', 'stage-folder/03-election/election.ts'),
    handIn('repository', 'repository/raft-weekend/exercises/03-election/election.ts'),
    handIn('letter-case', 'letter-case/Election.ts'),
    handIn('upper-case', 'upper-case/ELECTION.TS'),
    handIn('text-ending', 'text-ending/election.ts.txt'),
    handIn('text-only', 'text-only/election.txt'),
    handIn('download-1', 'download-1/election (1).ts'),
    handIn('windows-copy', 'windows-copy/election - Copy.ts'),
    handIn('mac-copy', 'mac-copy/election copy 2.ts'),
    handIn('japanese-copy', 'japanese-copy/election - コピー.ts'),
    handIn('drive-copy', 'drive-copy/Copy of election.ts'),
    handIn('other-name', 'other-name/main.ts'),
    // Several versions of the same file.
    {
      student: 'stub-beside-download',
      files: {
        'stub-beside-download/election.ts': { data: stub, minute: 40 },
        'stub-beside-download/election (1).ts': { data: finished, minute: 30 },
      },
    },
    {
      student: 'stub-beside-copy',
      files: {
        'stub-beside-copy/election.ts': { data: stub, minute: 1 },
        'stub-beside-copy/election - Copy.ts': { data: finished, minute: 1 },
      },
    },
    {
      student: 'old-and-new',
      files: {
        'old-and-new/old/03-election/election.ts': older,
        'old-and-new/final/election.ts': { data: finished, minute: 2 },
      },
    },
    // Different text encodings.
    handIn('utf-16', 'utf-16/election.ts', utf16le),
    handIn('utf-16-be', 'utf-16-be/election.ts', Buffer.from(utf16le).swap16()),
    handIn('shift-jis', 'shift-jis/election.ts', Buffer.from(`// \x95\x5c\n${finished}`, 'latin1')),
    handIn('utf-8-with-mark', 'utf-8-with-mark/election.ts', `\ufeff${finished}`),
    handIn('shift-jis', 'shift-jis/election.ts', shiftJis),
    handIn('windows-lines', 'windows-lines/election.ts', finished.replaceAll('\n', '\r\n')),
    // Submitted as archives.
    handIn(
      'zip',
      'zip.zip',
      zip([inStageFolder(finished, 'zip/election.ts'), inStageFolder('', '__MACOSX/zip/._election.ts')]),
    ),
    handIn('upper-zip', 'upper-zip.ZIP', zip([inStageFolder(finished)])),
    handIn('backslash-zip', 'backslash-zip.zip', zip([inStageFolder(finished, 'weekend\\03-election\\election.ts')])),
    handIn('tar', 'tar.tar', await tar([inStageFolder(finished)])),
    handIn('tar-gz', 'tar-gz.tar.gz', await tarGz([inStageFolder(finished)])),
    handIn('tgz', 'tgz.tgz', await tarGz([inStageFolder(finished)])),
    handIn('zip-in-zip', 'zip-in-zip.zip', zip([inStageFolder(zip([inStageFolder(finished)]), 'weekend.zip')])),
    handIn('tar-in-folder', 'tar-in-folder/weekend/all.tar.gz', await tarGz([inStageFolder(finished)])),
    // File names of learning systems.
    handIn('leelisa', 'leelisa_4711_99_election.ts'),
    handIn('müllerjörg', 'müllerjörg_LATE_4712_100_election-1.ts'),
    handIn('satohanako', 'satohanako_4713_101_weekend.zip', zip([inStageFolder(finished)])),
    handIn('Lisa Lee', 'Lisa Lee_815_assignsubmission_file_/election.ts'),
    handIn('佐藤 花子', '佐藤 花子_816_assignsubmission_file/weekend.zip', zip([inStageFolder(finished)])),
    handIn('Jörg Müller', 'Jörg Müller_817_assignsubmission_file_election.ts'),
    handIn('ada.lovelace', 'Weekend_ada.lovelace_attempt_2026-12-18-10-30-00_election.ts'),
    handIn('Ken Thompson', 'Ken Thompson - election.ts'),
    // Submissions that cannot be graded.
    { ...handIn('rar', 'rar.rar', Buffer.from('Rar!\u001a\u0007\u0001\0')), ungraded: /RAR archive/ },
    { ...handIn('notes', 'notes/notes.docx'), ungraded: /no file of a stage/ },
  ];
}

/** Files in the class folder that belong to no student. */
const notHandIns = ['Thumbs.db', 'desktop.ini', '.DS_Store', '__MACOSX/._ada', 'roster.xlsx', 'grades.csv'];

export function writeHandIns(folder: string, forms: readonly HandInForm[]): void {
  const files = forms.flatMap((form) => Object.entries(form.files));
  for (const [path, content] of [...files, ...notHandIns.map((path) => [path, 'x'] as const)]) {
    const file = join(folder, path);
    mkdirSync(dirname(file), { recursive: true });
    const isPlain = typeof content === 'string' || Buffer.isBuffer(content);
    writeFileSync(file, isPlain ? content : content.data);
    if (!isPlain) utimesSync(file, timeAt(content.minute), timeAt(content.minute));
  }
}
