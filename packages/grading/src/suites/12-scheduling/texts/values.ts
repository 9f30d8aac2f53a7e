/** The values of this stage's mistakes, and the formats that both languages use. */
import type { Task } from '@weekend/scheduling';

export type Size = Pick<Task, 'cpu' | 'memory'>;
export type ResultType = 'boolean' | 'number' | 'machine' | 'placements' | 'ids' | 'workers' | 'task';
export type ChangedArgument = { call: string; argument: string; isOnlySorted?: boolean };
type Id = string | undefined;
export type Ids = readonly string[];

/** What a task needs, and what is free on a machine. */
export type Room = Record<'needs' | 'free', Size>;
export type Scores = Record<'score' | 'expected', number>;

/** The parts of a score. A part that does not apply is missing. */
export type ScoreParts = { binPacking: number; antiAffinity?: number; affinity?: number };

export interface WrongScore extends Scores, Pick<Task, 'count' | 'affinities'> {
  parts: ScoreParts;
  collisions: number;
  labels: Ids;
}

/** The machines that `select` must compare, the best of them, and the one that the student's code chose. */
export type Choice = { limit: number; candidates: Ids; scores: readonly number[]; best: Id; chosen: Id };
/** The workbench marks `machine` in its picture. */
export type WrongMachine = Choice & { machines: Ids; withRoom: Ids; machine: Id };

/** A task and its machine. `earlier`: the tasks that start before it in the same call. `free` is what they leave. */
export type Start = Room & { task: string; machine: string; earlier: Ids };
export type WrongStart = Choice & Start & Record<'queue' | 'waiting', Ids> & { priorities: readonly number[] };

/** `tasks`: the tasks that the call has started on the machine, or the task for which `finish` was called. */
export type Update<T> = { call: string; machine: string; tasks: Ids; before: T; after: T; expected: T } & Partial<Plan>;
/** The mode of a plan, its tasks for one machine, and those of them that `commit` returned. */
export type Plan = { mode: string; planned: Ids; rejected: Ids };

export type Preemption = Room & { priority: number; evicted: Ids | undefined };
export type Workers = { call: string; tasks: number } & Record<'given' | 'returned', readonly number[]>;

export const quote = (text: string | undefined): string => (text === undefined ? 'undefined' : `"${text}"`);

/** Shortens a long list. */
export const clip = (items: readonly (string | number)[]): string[] =>
  (items.length > 8 ? [...items.slice(0, 6), '…', ...items.slice(-1)] : items).map(String);

export const formatArray = (items: readonly (string | number)[]): string => `[${clip(items).join(', ')}]`;

/** Formats each part of a score with its calculation, for example `50 / 100 = 0.500`. */
export function formatParts(values: WrongScore, format: (name: keyof ScoreParts, part: string) => string): string[] {
  const total = values.affinities.reduce((sum, { weight }) => sum + Math.abs(weight), 0);
  const matching = Number((total * (values.parts.affinity ?? 0)).toFixed(3));
  const steps = {
    binPacking: '',
    antiAffinity: `-(${values.collisions} + 1) / ${values.count} = `,
    affinity: `${matching} / ${total} = `,
  };
  const parts = Object.entries(values.parts) as [keyof ScoreParts, number][];
  return parts.map(([name, part]) => format(name, steps[name] + part.toFixed(3)));
}

/** Uses more than three digits only if different scores would look equal. */
export function formatScores(scores: readonly number[]): string[] {
  const short = scores.map((score) => score.toFixed(3));
  return new Set(short).size < new Set(scores).size ? scores.map((score) => score.toFixed(5)) : short;
}
