/** Loads the reference solutions, and the other files in `solutions`. */
import { stageExportName } from '@weekend/protocol';
import type { Stages } from '@weekend/raft';
import { loadReferences, type RaftStage } from '../src/game/stages.ts';

const folders = { election: '03-election', 'log-replication': '04-log-replication', 'kv-store': '05-kv-store' };

export const solutionUrl = (stage: RaftStage, path = `${stage}.ts`): URL =>
  new URL(`../../../solutions/${folders[stage]}/${path}`, import.meta.url);

export const loadHandlers = async (stage: RaftStage, path?: string): Promise<object> =>
  (await import(solutionUrl(stage, path).href))[stageExportName(stage)];

export const references: Stages = await loadReferences((stage) => import(solutionUrl(stage).href));
