/** Runs the functions of a stage 12 file in simulated clusters. */
import type { Scheduling } from '@weekend/scheduling';
import { drawCell, emptyMachine, pack, takeEmptiest, takeRandom } from '@weekend/scheduling/packing';
import {
  batchSampling,
  drawJobs,
  perTaskSampling,
  publishedWorkload,
  randomPlacement,
  runCentral,
  runLateBinding,
  runSampling,
} from '@weekend/scheduling/sparrow';
import { Random } from '@weekend/simulator';
import type { CandidatesPicture, CellPicture, SparrowPicture } from './pictures.ts';

const seed = 1;
const candidatesOfNomad = 11;

export function drawCellPicture(stage: Scheduling): CellPicture {
  const { machines, tasks } = drawCell(new Random(seed, 'cell'), 60, 0.6, 12);
  const positions = new Map(machines.map(({ id }, i) => [id, i]));
  const place = (select: Scheduling['select']): number[] => {
    const placements: number[] = [];
    pack(machines.map(emptyMachine), tasks, candidatesOfNomad, new Random(seed, 'order'), (...args) => {
      const id = select(...args);
      placements.push(positions.get(id ?? '') ?? -1);
      return id;
    });
    return placements;
  };
  return {
    machineCpu: machines[0]?.cpu ?? 0,
    machineCount: machines.length,
    taskCpu: tasks.map(({ cpu }) => cpu),
    placements: { random: place(takeRandom), spread: place(takeEmptiest), pack: place(stage.select.bind(stage)) },
  };
}

export function drawCandidates(stage: Scheduling): CandidatesPicture {
  const { machines, tasks } = drawCell(new Random(seed, 'cell'), 400, 0.6);
  const points = [1, 2, 3, 4, 6, 8, 11, 16, 32, 64, machines.length].map((candidates) => {
    const random = new Random(seed, 'order');
    return {
      candidates,
      used: pack(machines.map(emptyMachine), tasks, candidates, random, stage.select.bind(stage)).used,
    };
  });
  return { machineCount: machines.length, points };
}

export function drawSparrow(stage: Scheduling): SparrowPicture {
  const workload = { ...publishedWorkload, jobs: 2000 };
  const random = (use: string) => new Random(seed, use);
  const jobs = drawJobs(random('jobs'), workload);
  const functions = {
    probe: stage.probe.bind(stage),
    place: stage.place.bind(stage),
    nextTask: stage.nextTask.bind(stage),
  };
  return {
    random: runSampling(jobs, workload, randomPlacement(random('random'), workload)),
    perTask: runSampling(jobs, workload, perTaskSampling(random('per-task'), workload)),
    batch: runSampling(jobs, workload, batchSampling(random('batch'), workload, functions)),
    late: runLateBinding(jobs, workload, random('late'), functions),
    central: runCentral(jobs, workload),
  };
}
