/** Runs `weekend class grade` for tests, as a mentor would start it. */
import { spawn } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { weekend } from '@weekend/workshop/testing/weekend';

/** Creates the submission of a student with one file, `03-election/election.ts`. */
export function handInElection(folder: string, student: string, text: string): void {
  mkdirSync(join(folder, student, '03-election'), { recursive: true });
  writeFileSync(join(folder, student, '03-election', 'election.ts'), text);
}

export function handInLink(folder: string, student: string): void {
  mkdirSync(join(folder, student));
  symlinkSync(join(root, 'solutions/03-election/election.ts'), join(folder, student, 'election.ts'));
}

/** Grades the class, and returns the report and the printed messages. */
export async function gradedClass(folder: string, ...options: string[]) {
  const { code, stdout, stderr } = await weekend('class', 'grade', folder, '--json', ...options);
  const points = (): Record<string, number> => {
    const { students } = JSON.parse(stdout);
    return Object.fromEntries(students.map((each: Student) => [each.student, sumStages(each)]));
  };
  return { code, stdout, stderr, points };
}

interface Student {
  student: string;
  stages: { grade?: { points: { earned: number } } }[];
}

/** Returns the points of all milestones, also in a run without totals. */
const sumStages = ({ stages }: Student): number =>
  stages.reduce((sum, { grade }) => sum + (grade?.points.earned ?? 0), 0);

/** Starts grading. As soon as the grader has reported this number of grades, sends it a signal, as a terminal does. */
export function stoppedAfter(
  grades: number,
  signal: 'SIGINT' | 'SIGKILL',
  folder: string,
  ...options: string[]
): Promise<void> {
  const program = join(root, 'packages', 'cli', 'bin', 'weekend.js');
  const args = [program, 'class', 'grade', folder, ...options];
  // A killed grader cannot delete its temporary files.
  const env = { ...process.env, TMPDIR: temporaryFolder() };
  const child = spawn(process.execPath, args, { env, stdio: ['ignore', 'ignore', 'pipe'], detached: true });
  let message = '';
  let sent = false;
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    message += text;
    // The whole process group gets the signal, as after Ctrl-C.
    if (!sent && message.includes(`[${grades}/`)) sent = process.kill(-(child.pid as number), signal);
  });
  return new Promise((resolve, reject) => child.once('error', reject).once('close', () => resolve()));
}
