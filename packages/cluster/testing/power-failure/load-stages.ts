/** Loads the Raft stages from the files of a lineup, which chooses one file for each stage. */
import { pathToFileURL } from 'node:url';
import { stageExportName } from '@weekend/protocol';
import type { Stages } from '@weekend/raft';
import type { Lineup } from '@weekend/workshop/lineup';

export async function loadStages(lineup: Lineup): Promise<Stages> {
  const load = async (name: string) => {
    const file = lineup[name];
    if (file === undefined) throw new Error(`Cannot load the stage ${name}: the lineup has no file for it`);
    return (await import(pathToFileURL(file).href))[stageExportName(name)];
  };
  return {
    election: await load('election'),
    replication: await load('log-replication'),
    keyValue: await load('kv-store'),
    membership: await load('membership'),
  };
}
