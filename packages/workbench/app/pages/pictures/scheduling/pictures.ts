/** The data of the three diagrams, as the worker sends it. */

export const cellPolicies = ['random', 'spread', 'pack'] as const;
export type CellPolicy = (typeof cellPolicies)[number];

/** For each task in order of arrival: the position of its machine, or -1 if no machine had room. */
export interface CellPicture {
  machineCpu: number;
  machineCount: number;
  taskCpu: readonly number[];
  placements: Record<CellPolicy, readonly number[]>;
}

export interface CandidatesPicture {
  machineCount: number;
  points: readonly { candidates: number; used: number }[];
}

export const sparrowPolicies = ['random', 'perTask', 'batch', 'late', 'central'] as const;
type SparrowPolicy = (typeof sparrowPolicies)[number];

/** The mean response times in milliseconds. */
export type SparrowPicture = Record<SparrowPolicy, number>;
