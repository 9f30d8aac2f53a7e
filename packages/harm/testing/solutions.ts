/** Loads the reference solutions, and the other files in `solutions`. */
import { stageExportName } from '@weekend/protocol';
import type { Stages } from '@weekend/raft';
import type { RaftStage } from '../src/game/stages.ts';

const folders = { election: '03-election', 'log-replication': '04-log-replication', 'kv-store': '05-kv-store' };

export const solutionUrl = (stage: RaftStage, path = `${stage}.ts`): URL =>
  new URL(`../../../solutions/${folders[stage]}/${path}`, import.meta.url);

export const loadHandlers = async <Handlers = object>(stage: RaftStage, path?: string): Promise<Handlers> =>
  (await import(solutionUrl(stage, path).href))[stageExportName(stage)];

export const references: Stages = {
  election: await loadHandlers('election'),
  replication: await loadHandlers('log-replication'),
  keyValue: await loadHandlers('kv-store'),
};
