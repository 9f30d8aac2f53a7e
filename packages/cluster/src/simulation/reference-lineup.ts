/** The stages that the simulation runs, and their reference solutions. */
import type { Lineup } from '@weekend/workshop/lineup';
import { referenceFile, stages } from '@weekend/workshop/stages';

const names = ['election', 'log-replication', 'kv-store', 'log-store', 'snapshots', 'membership'];

export const referenceLineup: Lineup = Object.fromEntries(
  stages.filter(({ name }) => names.includes(name)).map((stage) => [stage.name, referenceFile(stage)]),
);
