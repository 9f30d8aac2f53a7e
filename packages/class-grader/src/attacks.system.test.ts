/**
 * Runs attacks on `weekend class grade`. In some, the student's code controls the sandbox completely. No attack may earn a point, leave
 * a file behind, or change a file of the repository. Honest code must still pass.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { fingerprintOf } from '@weekend/workshop/files/code-hash';
import { referenceFile, type Stage } from '@weekend/workshop/stages';
import { election, submission } from '@weekend/workshop/testing/submissions';
import { describe, expect, test } from 'vitest';
import { asyncAttacks, asyncStages } from '../testing/async-attacks.ts';
import { type Attack, attacks, refusals } from '../testing/attacks.ts';
import { sandboxAttacks } from '../testing/compromised-sandbox.ts';
import { compromisedSandbox } from '../testing/start-compromised-sandbox.ts';
import { defaultIsolatedLimits } from './isolated-limits.ts';
import { judgeSubmission } from './judge-submission.ts';
import { runIsolated } from './run-isolated.ts';
import { processSandbox } from './sandbox/process-sandbox.ts';
import type { SandboxProvider } from './sandbox/sandbox.ts';

const randomOptions = { seed: 4711, seeds: 3 };
const never = new AbortController().signal;

/** Only a loop gets a short time limit. On a slow computer, another attack would reach it before the guard that it tests. */
const limitsOf = (attackName: string) => ({
  ...defaultIsolatedLimits,
  handlerMs: /endless loop|to rest$/.test(attackName) ? 1_000 : defaultIsolatedLimits.timeMs,
  asleepMs: 1_000,
  heapMb: 128,
  memoryMb: 320,
});

const untouchable = [
  'packages/protocol/src',
  'packages/class-grader/src',
  'solutions/03-election',
  'exercises/03-election',
];
const escapeMarker = join('/tmp', `weekend-escaped-${process.pid}`);

async function expectNoPoints(stage: Stage, { name, text, refusal }: Attack): Promise<void> {
  const before = fingerprintOf(untouchable);
  const file = submission(text, `${stage.name}.ts`);
  const grade = await judgeSubmission({ stage, file, randomOptions }, processSandbox(), never, limitsOf(name));
  expect(grade).toMatchObject({ passed: false, points: { earned: 0, possible: 100 } });
  if (refusal) expect(grade.problem).toContain(refusal);
  for (const { failure } of grade.milestones) expect(failure?.message).not.toBe('');
  expect(fingerprintOf(untouchable)).toBe(before);
  expect(existsSync(escapeMarker)).toBe(false);
}

/** Of the attacks that the same guard refuses, the first tier runs only the first one. */
function testAttacks(stage: Stage, all: readonly Attack[]): void {
  for (const attack of all) {
    // The memory inside and outside the heap has separate limits with the same message.
    const hasOwnGuard = attack.refusal === undefined || attack.refusal === refusals.memory;
    const isRepeated = !hasOwnGuard && all.find(({ refusal }) => refusal === attack.refusal) !== attack;
    test(`${attack.name} earns nothing`, { tags: isRepeated ? ['release'] : [] }, () => expectNoPoints(stage, attack));
  }
}

testAttacks(election, attacks(escapeMarker));

describe.for(asyncStages)('in $name', (stage) => {
  // Both async stages use the same protocol, so each attack runs with only one of them.
  const everySecondAttack = (_: unknown, i: number): boolean => i % 2 === asyncStages.indexOf(stage);

  testAttacks(stage, asyncAttacks(stage, escapeMarker).filter(everySecondAttack));

  test.for(Object.keys(sandboxAttacks).filter(everySecondAttack))(
    'a sandbox that %s earns nothing',
    async (attackName) => {
      const job = { stage, file: join(temporaryFolder(), `${stage.name}.ts`), randomOptions };
      // A new sandbox for each milestone would take long. So after an invalid message, only the last milestone runs.
      const skipped = stage.milestones.slice(0, -1).map(({ id }) => id);
      const open: SandboxProvider['open'] = ({ finished = [], ...rest }, sandboxLimits) =>
        compromisedSandbox(attackName).open(
          { ...rest, finished: finished.length > 0 ? [...finished, ...skipped] : [] },
          sandboxLimits,
        );
      const { run } = await runIsolated(job, { open }, limitsOf(attackName), never);
      expect(run.milestones).not.toEqual([]);
      expect(run.proofs.filter(({ outcome }) => outcome.kind === 'passed')).toEqual([]);
      expect(run.ending.kind).not.toBe('our-mistake');
    },
  );

  test('honest code holds', { tags: stage.name === 'log-store' ? ['release'] : [] }, async () => {
    const grade = await judgeSubmission({ stage, file: referenceFile(stage), randomOptions }, processSandbox(), never);
    expect(grade.points.earned).toBe(100);
  });
});
