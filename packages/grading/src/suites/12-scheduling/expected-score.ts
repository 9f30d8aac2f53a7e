/** The score of a machine, with Nomad's parts. Unlike Nomad, the mean includes an affinity of 0. */
import type { Machine, Task } from '@weekend/scheduling';
import { hasRoom, idsOf } from './cell.ts';
import type { Choice, ScoreParts, Scores } from './texts/values.ts';

export const countCollisions = ({ tasks }: Machine, task: Task): number =>
  tasks.filter(({ job }) => job === task.job).length;

export function scoreParts(machine: Machine, task: Task): ScoreParts {
  const freeCpu = (machine.freeCpu - task.cpu) / machine.cpu;
  const freeMemory = (machine.freeMemory - task.memory) / machine.memory;
  const parts: ScoreParts = { binPacking: (20 - 10 ** freeCpu - 10 ** freeMemory) / 18 };

  const collisions = countCollisions(machine, task);
  if (collisions > 0) parts.antiAffinity = -(collisions + 1) / task.count;

  let [matching, total] = [0, 0];
  for (const { label, weight } of task.affinities) {
    if (machine.labels.includes(label)) matching += weight;
    total += Math.abs(weight);
  }
  if (total > 0) parts.affinity = matching / total;
  return parts;
}

export function scoreOf(machine: Machine, task: Task): number {
  const scores = Object.values(scoreParts(machine, task)) as number[];
  return scores.reduce((sum, score) => sum + score, 0) / scores.length;
}

export const isScore = ({ score, expected }: Scores): boolean => Math.abs(expected - score) <= 0.001;

/** Compares `chosen` with what `select` must return. If several machines have the best score, each of them is correct. */
export function judgeChoice(machines: readonly Machine[], task: Task, limit: number, chosen: string | undefined) {
  const compared = machines.filter((each) => hasRoom(each, task)).slice(0, limit);
  const [candidates, scores] = [idsOf(compared), compared.map((each) => scoreOf(each, task))];
  const highest = Math.max(...scores);
  const choice: Choice = { limit, candidates, scores, best: candidates[scores.indexOf(highest)], chosen };
  const isAsGood = candidates.some((id, i) => id === chosen && (scores[i] as number) >= highest - 1e-9);
  return { choice, isCorrect: isAsGood || chosen === choice.best };
}
