/** Stage 07: snapshots (Raft §7; dissertation, chapter 5). */
import type { Snapshots } from '@weekend/raft';
import type { StageDefinition } from '../../stage-definition.ts';
import { en } from './texts/en.ts';
import { ja } from './texts/ja.ts';

export const snapshots = {
  folder: '07-snapshots',
  imports: ['@weekend/protocol', '@weekend/raft'],
  hasNodeHandlers: true,
  runsInCluster: true,
  runsWith: ['election', 'log-replication', 'kv-store'],
  handlers: ['take', 'onWritten', 'onRestored', 'sendSnapshot', 'onInstallSnapshot', 'onInstallSnapshotReply'],
  points: {
    content: 15,
    'last-included': 10,
    compaction: 15,
    restart: 10,
    install: 20,
    'outdated-snapshot': 10,
    chunks: 15,
    'random-faults': 5,
  },
  beforeStep: { 'outdated-snapshot': 'outdated-leader-obeyed' },
  texts: { en, ja },
  loadTests: async () => (await import('./suite.ts')).tests,
} satisfies StageDefinition<Snapshots, typeof en>;
