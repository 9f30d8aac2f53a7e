/** Measures a file's election timeouts, to explain why its cluster has no leader that stays. Other files are not measured. */
import type { Millis } from '@weekend/protocol';
import { simulate } from '@weekend/simulator';
import type { CheckFailed } from '../../check.ts';
import type { Mistake } from '../../texts/texts.ts';
import { failure } from './check.ts';
import { limits } from './limits.ts';
import type { AnyRaft } from './read-view.ts';

/** Returns a failure if the timeouts are clearly outside the task's limits. A design with ticks can exceed a limit by one tick. */
export function checkTimeouts(raft: AnyRaft, mistake: Mistake | undefined): CheckFailed | undefined {
  if (mistake?.id !== 'no-leader' && mistake?.id !== 'leader-changes') return undefined;
  const times = Array.from({ length: 40 }, (_, seed) => measureTimeout(raft, seed));
  if (times.includes(undefined)) return undefined;
  const min = Math.round(Math.min(...(times as Millis[])));
  const max = Math.round(Math.max(...(times as Millis[])));
  const isWithinLimits =
    min >= limits.minTimeout && max <= limits.maxTimeout + limits.maxHeartbeat && max - min >= limits.timeoutRange / 2;
  return isWithinLimits ? undefined : failure('timeout-limit', { min, max });
}

/** Returns when a timer first makes n1 send a message, if n1 receives none. */
function measureTimeout(raft: AnyRaft, seed: number): Millis | undefined {
  let time: Millis | undefined;
  const sim = simulate({
    seed,
    nodes: { n1: raft, n2: raft, n3: raft },
    network: 'by hand',
    timers: 'by clock',
    afterTurn(node, { now }, { call, sends }) {
      if (node === 'n1' && call.kind === 'timer' && sends.length > 0) time = now;
      return undefined;
    },
  });
  sim.run({ until: limits.election, steps: limits.callsPerSecond, when: () => time !== undefined });
  return time;
}
