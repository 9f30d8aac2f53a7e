/** The score of a machine, as Nomad computes it. */
import type { Machine, Task } from '@weekend/scheduling';

export interface ScoreParts {
  binPacking: number;
  /** The score for anti-affinity, if other tasks of the job run on the machine. */
  antiAffinity?: number;
  /** The score for affinity, if the task has affinities. */
  affinity?: number;
}

export function scoreParts(machine: Machine, task: Task): ScoreParts {
  const freeCpu = (machine.freeCpu - task.cpu) / machine.cpu;
  const freeMemory = (machine.freeMemory - task.memory) / machine.memory;
  const parts: ScoreParts = { binPacking: (20 - 10 ** freeCpu - 10 ** freeMemory) / 18 };

  const collisions = machine.tasks.filter(({ job }) => job === task.job).length;
  if (collisions > 0) parts.antiAffinity = -(collisions + 1) / task.count;

  let [matching, total] = [0, 0];
  for (const { label, weight } of task.affinities) {
    if (machine.labels.includes(label)) matching += weight;
    total += Math.abs(weight);
  }
  if (total > 0) parts.affinity = matching / total;
  return parts;
}

export const meanScore = (parts: ScoreParts): number => {
  const scores = Object.values(parts) as number[];
  return scores.reduce((sum, score) => sum + score, 0) / scores.length;
};

export const isScore = (score: number, parts: ScoreParts): boolean => Math.abs(meanScore(parts) - score) <= 0.001;

export const scoreOf = (machine: Machine, task: Task): number => meanScore(scoreParts(machine, task));

export const bestOf = (candidates: readonly Machine[], task: Task): Machine =>
  candidates.reduce((best, each) => (scoreOf(each, task) > scoreOf(best, task) ? each : best));

/** Returns whether a machine is as good as the best one. If several machines have the best score, each of them is correct. */
export const isAsGood = (machine: Machine, best: Machine, task: Task): boolean =>
  scoreOf(machine, task) >= scoreOf(best, task) - 1e-9;
