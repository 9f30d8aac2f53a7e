/** Runs attacks on the async stages. In some, the student's code controls the sandbox completely. No attack may earn a point. */

import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { enableCompileCache } from 'node:module';
import { dirname, join } from 'node:path';
import type { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { usageOf } from '@weekend/runner/isolation/limits/usage';
import { referenceFile, type Stage } from '@weekend/workshop/stages';
import { submission, temporaryFolder } from '@weekend/workshop/testing/submissions';
import { describe, expect, test } from 'vitest';
import { asyncAttacks, asyncStages } from '../testing/async-attacks.ts';
import { sandboxAttacks } from '../testing/compromised-sandbox.ts';
import { defaultIsolatedLimits } from './isolated-limits.ts';
import { judgeSubmission } from './judge-submission.ts';
import { runIsolated } from './run-isolated.ts';
import { startJudge } from './sandbox/judge.ts';
import { processSandbox } from './sandbox/process-sandbox.ts';
import type { SandboxExit, SandboxProvider } from './sandbox/sandbox.ts';

// Without Node's compile cache, each process of the grader starts much more slowly.
enableCompileCache();

/** A long timeout, because the machine may be busy. The grader's own limits count CPU time. */
const longTimeout = { timeout: 300_000 };

const randomOptions = { seed: 4711, seeds: 3 };
const limits = { ...defaultIsolatedLimits, handlerMs: 1_000, asleepMs: 1_000, heapMb: 128, memoryMb: 320 };
const never = new AbortController().signal;

const program = fileURLToPath(new URL('../testing/compromised-sandbox-main.ts', import.meta.url));

/** Starts a real judge, and a program that sends arbitrary messages in place of the sandbox. */
const compromisedSandbox = (attackName: string): SandboxProvider => ({
  async open(job) {
    const handlers = JSON.stringify(job.stage.handlers);
    const child = spawn(process.execPath, ['--no-warnings', program, attackName, handlers], {
      stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
    });
    const exit = new Promise<SandboxExit>((resolve) => {
      child.once('close', (code, signal) => resolve({ code, signal, outOfMemory: false, printed: '', stderr: '' }));
    });
    const line = child.stdio[3] as Readable;
    const judge = startJudge(job, dirname(job.file), { questions: 0, answers: 0 }, line);
    line.destroy();
    return {
      ...judge,
      ended: exit,
      usage: () => usageOf(child.pid as number),
      async close() {
        child.kill('SIGKILL');
        await exit;
      },
    };
  },
});

describe.for(asyncStages.map((stage): [string, Stage] => [stage.name, stage]))('in %s', ([, stage]) => {
  const escapeMarker = join('/tmp', `weekend-escaped-${process.pid}-${stage.name}`);

  // Both async stages use the same protocol, so each attack runs with only one of them.
  const everySecondAttack = (_: unknown, i: number): boolean => i % 2 === asyncStages.indexOf(stage);

  test.for(asyncAttacks(stage, escapeMarker).filter(everySecondAttack))(
    '$name earns nothing',
    longTimeout,
    async ({ text }) => {
      const file = submission(text, `${stage.name}.ts`);
      const grade = await judgeSubmission({ stage, file, randomOptions }, processSandbox(), never, limits);
      expect(grade.points).toEqual({ earned: 0, possible: 100 });
      expect(existsSync(escapeMarker)).toBe(false);
    },
  );

  test.for(Object.keys(sandboxAttacks).filter(everySecondAttack))(
    'a sandbox that %s earns nothing',
    longTimeout,
    async (attackName) => {
      const job = { stage, file: join(temporaryFolder(), `${stage.name}.ts`), randomOptions };
      const { run } = await runIsolated(job, compromisedSandbox(attackName), limits, never);
      expect(run.milestones).not.toEqual([]);
      expect(run.proofs.filter(({ outcome }) => outcome.kind === 'passed')).toEqual([]);
      expect(run.ending.kind).not.toBe('our-mistake');
    },
  );

  test('honest code holds', longTimeout, async () => {
    const grade = await judgeSubmission({ stage, file: referenceFile(stage), randomOptions }, processSandbox(), never);
    expect(grade.points.earned).toBe(100);
  });
});
