/** Runs `class grade` without a sandbox and without pages. A file with `passes: N` passes the first N milestones, and with `flaky` only for seed 1. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { SubmissionGrader } from '../src/graders.ts';
import { type MarkedClass, markClass } from '../src/marking/mark-class.ts';
import type { MarkingOptions } from '../src/marking/plan.ts';
import { planRun } from '../src/marking/plan-run.ts';
import { readFilesBelow } from '../src/swarm/swarm-job.ts';
import { gradeWithPoints } from './grades.ts';

const grader: SubmissionGrader = async ({ stage, file, randomOptions }) => {
  const text = readFilesBelow(dirname(file)).map((each) => each.text);
  const isUnlucky = text.join().includes('flaky') && randomOptions?.seed !== 1;
  const passes = isUnlucky ? 0 : Number(/passes: (\d+)/.exec(text.join())?.[1] ?? 0);
  const milestones = stage.milestones.map(({ id, title, points }, i) => ({
    id,
    title,
    points,
    passed: i < passes,
    ms: 1,
  }));
  const earned = milestones.reduce((sum, { passed, points }) => sum + (passed ? points : 0), 0);
  return { ...gradeWithPoints(file, earned), stage: stage.name, milestones };
};

/** Returns the report, and the lines about settings, changes and warnings. */
export async function markFolder(folder: string, options: MarkingOptions): Promise<MarkedClass & { lines: string[] }> {
  const plan = await planRun(folder, options, '1.0.0');
  mkdirSync(plan.out, { recursive: true });
  const marked = await markClass(plan, {
    jobs: 1,
    grader,
    signal: new AbortController().signal,
    printLine: () => {},
  });
  const { report } = marked;
  writeFileSync(join(plan.out, 'class.json'), JSON.stringify(report));
  return { ...marked, lines: [report.settings, report.changes, report.warnings].flatMap((lines) => lines ?? []) };
}
