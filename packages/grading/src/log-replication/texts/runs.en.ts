/** Mistakes of whole clusters, in English. */
import { type Standing, standing } from '../../raft/texts/en.ts';
import { list } from '../../texts/english.ts';
import type { MistakeTexts } from '../../texts/texts.ts';

export const runs = {
  'no-leader': ({ ms, nodes }: { ms: number; nodes: NodeState[] }) => ({
    found: `After ${ms} ms, the nodes do not follow one leader: ${states(nodes)}.`,
    expected:
      'all nodes follow one leader. The election is the reference solution, unless `--lineup` names another file. So check where your code changes `role`, `currentTerm` or a timer.',
    rule: liveness,
  }),
  'too-many-steps': ({ steps, ms }: { steps: number; ms: number }) => ({
    found: `The cluster took ${steps} steps within ${ms} ms.`,
    expected: 'the leader waits until it has something new to send.',
    rule: liveness,
    hint: 'Each message causes a reply. After which replies does your leader send another message?',
  }),
  'not-committed-everywhere': ({
    heartbeats,
    nodes,
    applied,
  }: {
    heartbeats: number;
    nodes: NodeState[];
    applied: string[];
  }) => ({
    found: `The network worked for ${heartbeats} heartbeats and a client sent a command. But ${applied.length === 0 ? 'no node' : `only ${list(applied)}`} applied the whole log: ${states(nodes)}.`,
    expected: 'all nodes commit and apply the whole log of a stable leader.',
    rule: liveness,
    hint: 'Follow `nextIndex` and `matchIndex` of the follower that is behind. How do they start, how does each reply change them, and which entries do you send then?',
  }),
  'too-many-entries': ({ size, entries, most }: { size: number; entries: number; most: number }) => ({
    found: `The leader of ${size} nodes sent ${entries} entries${most === 0 ? ' after all followers had its whole log' : ', including repeated ones'}.`,
    expected: `${most === 0 ? 'only heartbeats' : `at most ${most}`}. A follower does not need entries that it has acknowledged.`,
  }),
  'too-many-messages': ({ size, messages, most }: { size: number; messages: number; most: number }) => ({
    found: `The leader of ${size} nodes sent ${messages} AppendEntries.`,
    expected: `at most ${most}.`,
    hint: 'Each message causes a reply. After which replies does your leader send another message?',
  }),
  'whole-log-saved': ({ node, saved }: { node: string; saved: number }) => ({
    found: `${node} received one new entry and saved ${saved} entries.`,
    expected: 'only the new entry is saved. Otherwise each write is slower than the last, until a real cluster stalls.',
  }),
  'slow-backtracking': ({
    behind,
    requests,
    index,
    most,
  }: {
    behind: number;
    requests: number;
    index: number;
    most: number;
  }) => ({
    found: `n2 is ${behind} entries behind. n1, the leader, sent n2 ${requests} AppendEntries and reached index ${index}.`,
    expected: `the leader finds the last matching entry with at most ${most} messages.`,
    hint: 'Follow `prevLogIndex` in the events. How far does each refusal move it back, and what limits it? The end of §5.3 describes larger steps.',
  }),
  'entries-missing': ({ agreed, received, all }: { agreed: number; received: number; all: number }) => ({
    found: `n1, the leader, found that its log agrees with n2 up to index ${agreed}. One minute later, n2 has ${received} of ${all} entries.`,
    expected: 'n2 has all entries.',
  }),
} satisfies MistakeTexts;

/** `last`: the index of the node's last entry. */
export type NodeState = Standing & { last: number; commit: number };

const states = (nodes: readonly NodeState[]): string =>
  nodes
    .map((each) => `${each.node} is ${standing(each)} with ${each.commit} of ${each.last} entries committed`)
    .join('; ');

const liveness = 'Raft §5.3: the leader replicates its log to all nodes';
