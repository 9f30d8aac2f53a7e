/** The mistakes that stages 03 to 05 share, in English: the five properties of Figure 3. */

import type { Role } from '@weekend/raft';
import type { MistakeTexts } from '../../../texts/texts.ts';
import type { Values } from '../../../texts/values.ts';
import { ownWorkMistakes } from './own-work.en.ts';

/** The role and term of a node at one moment. */
export interface Standing {
  node: string;
  role: Role['kind'];
  term: number;
}

/** Returns, for example, `a candidate in term 5`. */
export const standing = ({ role, term }: Standing): string =>
  role === 'leader' ? `the leader of term ${term}` : `a ${role} in term ${term}`;

export const raftMistakes = {
  ...ownWorkMistakes,
  'two-leaders': ({ first, second, term }: { first: string; second: string; term: number }) => ({
    found: `${first} and ${second} both became the leader of term ${term}.`,
    expected:
      'a term has at most one leader. Each leader needs the votes of a majority, and each node votes only once per term.',
    rule: 'Election Safety (§5.2)',
  }),
  'leader-changed-log': ({ node, term, index }: { node: string; term: number; index: number }) => ({
    found: `${node}, the leader of term ${term}, changed or deleted entry ${index} of its own log.`,
    expected: 'a leader only appends to its log.',
    rule: 'Leader Append-Only (§5.3)',
  }),
  'logs-disagree': ({ first, second, same, different }: Values<'first' | 'second', 'same' | 'different'>) => ({
    found: `The logs of ${first} and ${second} have the same term at index ${same}, but different terms at index ${different}.`,
    expected: 'if two logs have the same term at one index, they have the same entries up to this index.',
    rule: 'Log Matching (§5.3)',
  }),
  'committed-entry-missing': ({ node, term, index, committed }: Values<'node', 'term' | 'index' | 'committed'>) => ({
    found: `${node} is the leader of term ${term}, but its log does not have entry ${index} of term ${committed}, which was committed before.`,
    expected: 'a leader has every entry that was committed in a lower term.',
    rule: 'Leader Completeness (§5.4)',
  }),
  'commit-without-entry': ({ node, index }: { node: string; index: number }) => ({
    found: `The \`commitIndex\` of ${node} is at least ${index}, but its log has no entry ${index}.`,
    expected: '`commitIndex` is never larger than the last index of the log.',
    rule: 'State Machine Safety (§5.4.3)',
  }),
  'commit-beyond-log': ({ node, index, last }: Values<'node', 'index' | 'last'>) => ({
    found: `The \`commitIndex\` of ${node} is ${index}, but its log ${last === 0 ? 'is empty' : `ends with entry ${last}`}.`,
    expected: `\`commitIndex\` is at most ${last}, because a node cannot apply an entry that it does not have.`,
    rule: 'Figure 2, AppendEntries RPC, receiver, rule 5; Rules for All Servers',
    hint: 'Which line sets `commitIndex`, and what limits the new value? Does any line remove committed entries?',
  }),
  'role-replaced': ({ node, term }: Values<'node', 'term'>) => ({
    found: `${node} is the leader of term ${term}. Your code replaced the object in \`state.role\`, so the framework started the leadership again and called \`onElected\`.`,
    expected: 'the leader keeps the same object in `state.role`, and only changes its fields.',
    rule: 'A new object in `state.role` means a new role',
    hint: 'Look for `state.role = { ...state.role }`. Assign to the field instead, as in `state.role.nextIndex[peer] = 1`.',
  }),
  'invalid-entry': ({ node, index, json, role }: Values<'node' | 'json', 'index'> & { role?: Role['kind'] }) => ({
    found:
      json === 'undefined'
        ? `The log of ${node} now has a gap: there is no entry at index ${index}.`
        : `Entry ${index} in the log of ${node} is ${json}.`,
    expected: 'the log has no gap, and each entry has a `term` and a `command`.',
    rule: 'A log is a list of entries',
    hint:
      json !== 'undefined'
        ? 'Which value do you pass to `replaceAfter` as the new entries?'
        : role === 'follower'
          ? 'Must the follower refuse this message, and then `return`? If not, which index do you pass to `replaceAfter`?'
          : 'Is the index that you pass to `replaceAfter` larger than the last index of the log?',
  }),
  'different-term-committed': ({ node, index, term, committed }: Values<'node', 'index' | 'term' | 'committed'>) => ({
    found: `${node} committed an entry of term ${term} at index ${index}, but another node had committed an entry of term ${committed} there.`,
    expected: 'all nodes commit the same entry at the same index.',
    rule: 'State Machine Safety (§5.4.3)',
  }),
  'different-command-committed': ({ node, index, term }: { node: string; index: number; term: number }) => ({
    found: `${node} committed an entry at index ${index} that has the same term (${term}) as on the other nodes, but a different command.`,
    expected: 'all nodes commit the same entry at the same index.',
    rule: 'State Machine Safety (§5.4.3)',
  }),
  'too-few-voters': ({ node, index, voters, stored }: Values<'node' | 'voters' | 'stored', 'index'>) => ({
    found: `The leader ${node} committed entry ${index}. The voters are ${voters}. ${stored ? `Only these voters store it: ${stored}.` : 'No voter stores it.'}`,
    expected:
      'a leader commits an entry only when a majority of the voters stores it. Otherwise, the next leader may not have it.',
    rule: 'Leader Completeness (§5.4)',
    hint: 'Which nodes does your code count? The voters, and so `state.peers`, can change while a node is the leader.',
  }),
  'member-stays-behind': ({ node, applied, index, ms }: Values<'node', 'applied' | 'index' | 'ms'>) => ({
    found: `Entry ${index} is committed, and the network has worked for ${ms} ms. But the \`lastApplied\` of the member ${node} is still ${applied}.`,
    expected: 'each member catches up, also a new one, and also if it needs a snapshot.',
    rule: 'Each follower eventually stores all entries (§5.3)',
    hint: `Does the leader send anything to ${node}? If it does, why does ${node} not store it?`,
  }),
  'invalid-message': ({ kind, json, negative, part }: InvalidMessage) => ({
    found: `Your code sent an invalid ${kind} message${negative ? `. Its field \`${negative}\` is` : ':'} ${json}.`,
    expected: negative
      ? `\`${negative}\` is at least 0. A real node drops a message with a negative number.`
      : `the message has all fields of its type, and no negative number.${kind === 'InstallSnapshot' ? ' Its `data` is one of `snapshot.chunks`.' : ''}`,
    rule: 'Nodes validate every message',
    hint:
      negative === 'prevLogIndex'
        ? 'Can `nextIndex` fall below 1? Look at each line that sets it.'
        : 'Compare the message with its type in `@weekend/raft`. Which field is missing, empty or negative?',
    ...(part && {
      found: `Your code sent part ${part.chunk} of a snapshot whose \`chunkCount\` is ${part.chunkCount}. This part does not exist.`,
      expected: '`chunk` is below `chunkCount`, the number of parts. Each snapshot begins with part 0.',
      rule: 'Raft §7, Figure 13',
      hint: 'Does `sendSnapshot` send exactly the requested part? Does it send part 0 if the stored request is for another snapshot, and does that request have `message.lastIndex`?',
    }),
  }),
} satisfies MistakeTexts;

type InvalidMessage = Values<'kind' | 'json'> & { negative?: string; part?: { chunk: number; chunkCount: number } };

/** The sentences that replace events in the report of a Raft failure. */
export const raftEvents = {
  'wins-election': '{node} wins an election',
  'members-change':
    'As in a change of the members, {node} runs `onElected` with the peers [{peers}], and then `onCommand`',
  'reply-in-term': '{to} receives a message with term {term} from {from}',
  'far-behind': 'n1 starts with {count} entries. n2 starts with the first 10 of them',
  'tries-index': 'n1 sends an AppendEntries with prevLogIndex {index} to n2',
  'quiet-events': '… the same events repeat and change nothing',
  'repeated-events': '… more events like this',
  'other-events': '… some events are left out',
} as const;
