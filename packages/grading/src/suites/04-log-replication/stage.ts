/** Stage 04: log replication (Raft §5.3, §5.4.2). */
import type { Replication } from '@weekend/raft';
import type { StageDefinition } from '../../stage-definition.ts';
import { en } from './texts/en.ts';
import { ja } from './texts/ja.ts';

export const logReplication = {
  folder: '04-log-replication',
  imports: ['@weekend/protocol', '@weekend/raft'],
  hasNodeHandlers: true,
  runsInCluster: true,
  runsWith: ['election'],
  handlers: ['onElected', 'onCommand', 'sendEntries', 'onAppendEntries', 'onAppendEntriesReply'],
  points: {
    'leader-appends': 5,
    'consistency-check': 15,
    'appends-what-is-new': 15,
    'follower-commits': 10,
    'unordered-messages': 5,
    'sends-what-is-missing': 10,
    'repairs-logs': 10,
    'commits-by-majority': 15,
    'only-its-own-term': 5,
    'random-faults': 5,
    'message-overhead': 5,
    'small-saves': 0,
    'fast-backtracking': 0,
  },
  oldIds: { storms: 'random-faults', thrift: 'message-overhead', 'any-conversation': 'unordered-messages' },
  beforeStep: { 'appends-what-is-new': 'wrong-log', 'commits-by-majority': 'majority-not-committed' },
  laterParts: {
    'follower-commits': { 'wrong-commit-index': 'commitIndex' },
    'fast-backtracking': { nextIndex: 'onAppendEntriesReply' },
  },
  onlyLaterPart: ['follower-commits'],
  texts: { en, ja },
  loadTests: async () => (await import('./suite.ts')).tests,
} satisfies StageDefinition<Replication, typeof en>;
