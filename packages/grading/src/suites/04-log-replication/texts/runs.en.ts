/** Mistakes of whole clusters, in English. */

import { list } from '../../../texts/english.ts';
import type { MistakeTexts } from '../../../texts/texts.ts';
import type { Values } from '../../../texts/values.ts';
import { type Standing, standing } from '../../raft/texts/en.ts';

export const runs = {
  'no-leader': ({ ms, nodes }: { ms: number; nodes: NodeState[] }) => ({
    found: `After ${ms} ms, the nodes do not follow one leader. ${states(nodes)}`,
    expected: 'all nodes follow one leader.',
    rule: liveness,
    hint: 'The election is the reference solution, unless `--lineup` names another file. Where does your code change `role`, `currentTerm` or a timer?',
  }),
  'too-many-steps': ({ steps, ms }: { steps: number; ms: number }) => ({
    found: `The cluster took ${steps} steps within ${ms} ms.`,
    expected: 'the leader waits until it has something new to send.',
    rule: liveness,
    hint: 'After which replies does your leader send another message?',
  }),
  'not-committed-everywhere': ({ heartbeats, nodes, applied }: NotEverywhere) => ({
    found: `A client sent a command, and the network worked for ${heartbeats} heartbeats. But ${applied.length === 0 ? 'no node' : `only ${list(applied)}`} applied the whole log. ${states(nodes)}`,
    expected: 'all nodes commit and apply the whole log of a stable leader.',
    rule: liveness,
    hint: 'Which of `nextIndex`, `matchIndex` and `commitIndex` stops rising on the leader?',
  }),
  'too-many-entries': ({ size, entries, most }: { size: number; entries: number; most: number }) => ({
    found:
      most === 0
        ? `All followers had acknowledged the whole log, and no new command arrived. But the leader sent them ${entries} more entries.`
        : `The leader sent ${entries} entries to its ${size - 1} followers. This number counts every copy.`,
    expected: `the leader sends ${most === 0 ? 'only heartbeats without entries' : `at most ${most} entries`}. A follower does not need entries that it has acknowledged.`,
    suspect: 'sendEntries',
  }),
  'too-many-messages': ({ size, messages, most }: { size: number; messages: number; most: number }) => ({
    found: `The leader sent ${messages} AppendEntries messages to its ${size - 1} followers in this test.`,
    expected: `the leader sends at most ${most} messages. It needs to send only at a heartbeat, or when a follower is missing something.`,
    hint: 'After which replies does your leader send another message?',
    suspect: 'onAppendEntriesReply',
  }),
  'whole-log-saved': ({ node, saved }: { node: string; saved: number }) => ({
    found: `${node} appended one new entry to its log. But ${node} passed ${saved} entries to \`world.save\`.`,
    expected: `${node} saves only the new entry. Otherwise, saving gets slower as the log grows.`,
  }),
  'slow-backtracking': ({
    behind,
    requests,
    index,
    most,
  }: Values<never, 'behind' | 'requests' | 'index' | 'most'>) => ({
    found: `The follower n2 has only 10 entries, and the leader n1 has ${behind + 10}. After ${requests} AppendEntries messages, n1 had gone back only to \`prevLogIndex\` ${index}.`,
    expected: `n1 goes back to \`prevLogIndex\` 10 or lower within ${most} messages, because n2 refuses all higher ones.`,
    hint: 'How far does each refusal move `nextIndex` back, and what limits this distance? The end of §5.3 describes how to skip entries.',
  }),
  'entries-missing': ({ agreed, received, all }: { agreed: number; received: number; all: number }) => ({
    found: `n1, the leader, found that its log agrees with n2 up to index ${agreed}. One minute later, n2 has ${received} of ${all} entries.`,
    expected: 'n2 has all entries, because the leader keeps sending the missing ones.',
  }),
} satisfies MistakeTexts;

/** `last`: the index of the node's last entry. */
export type NodeState = Standing & { last: number; commit: number };

type NotEverywhere = { heartbeats: number; nodes: NodeState[]; applied: string[] };

const states = (nodes: readonly NodeState[]): string =>
  nodes
    .map((each) => `${each.node} is ${standing(each)} and has committed ${each.commit} of its ${each.last} entries.`)
    .join(' ');

const liveness = 'Raft §5.3: the leader replicates its log to all nodes';
