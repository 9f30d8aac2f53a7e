/** The mistakes of stage 08, in English. */

import type { MistakeTexts } from '../../../texts/texts.ts';
import type { Values } from '../../../texts/values.ts';
import { clients } from '../../05-kv-store/texts/clients.en.ts';

type Nodes = readonly string[];

type Member = Values<'node' | 'member'>;

type ChangedList = Values<'node' | 'handler' | 'field', 'index'> & Record<'before' | 'after', Nodes>;

type Change = Member & { change: 'add' | 'remove' };

type WrongVoters = Values<'node', 'length' | 'index'> & Record<'found' | 'expected', Nodes>;

/** `stored`: the number of entries of each other node. `length`: that of the leader n1. */
type WrongMajority = Values<'node', 'length' | 'expected'> & {
  voters: Nodes;
  learners: Nodes;
  stored: Record<string, number>;
  found: number | null;
};

const list = (names: Nodes): string => (names.length === 0 ? 'none' : names.join(', '));

export const noLeaderHint =
  'Does the cluster have a leader at the end? If not, check `canStartElection` and `ignoresVoteRequest`. If it has one, check `majorityIndex`.';

export const mistakes = {
  'client-without-reply': (values: Values<'client' | 'request', 'ms'>) => ({
    ...clients['client-without-reply'](values),
    hint: noLeaderHint,
  }),
  'configuration-changed': ({ node, handler, index, field, before, after }: ChangedList) => ({
    found: `\`${handler}\` changed the list \`${field}\` in ${index === 0 ? 'the first configuration' : `entry ${index} of the log`} of ${node}. The list had ${list(before)}, and now has ${list(after)}.`,
    expected: 'the list stays the same, because entries with the same index and term must be equal on all nodes.',
    rule: 'Raft §5.3: the content of an entry never changes',
    hint: '`membersAt` returns the lists that are in the log, not copies. Build a new list with `[...list]` or `filter`, instead of `push`, `splice` or `sort`.',
    suspect: handler,
  }),
  'wrong-voters': ({ node, length, index, found, expected }: WrongVoters) => ({
    found: `The log of ${node} has ${length} entries. ${index === 0 ? 'None of them is a configuration' : `The latest configuration is in entry ${index}`}. ${node} treats these other nodes as voters: ${list(found)}.`,
    expected: `the other voters are ${list(expected)}, ${index === 0 ? 'as when the cluster started' : `as in entry ${index}. A node uses its latest configuration, committed or not`}.`,
    hint: 'Does `members` look at the whole log as it is now? Does it return the lists unchanged?',
    suspect: 'members',
  }),
  'not-changed': ({ node, change, member }: Change) => ({
    found: `The leader ${node} received a valid request to ${change} ${member}. Afterwards, ${member} is ${change === 'add' ? 'not a member' : 'still a member'}.`,
    expected: `${node} appends a configuration ${change === 'add' ? 'with' : 'without'} ${member}. The request has the current version, and all earlier changes are committed. Otherwise, the operator cannot replace a failed node.`,
    hint: 'Does `canChange(state)` or another condition refuse this request? If not, which lists do you pass to `propose`?',
    suspect: 'onChangeMembers',
  }),
  'others-changed': ({ node, member, others, areLearners }: Member & { others: Nodes; areLearners?: boolean }) => ({
    found: `The leader ${node} appended a configuration to change ${member}. But this configuration also changes ${list(others)}.`,
    expected: `the new configuration changes only ${member}. ${areLearners ? 'The other learners stay as they are, because the operator has not asked to change them.' : 'Otherwise, an old and a new majority may have no node in common.'}`,
    hint: 'Do both new lists keep all other nodes as they were?',
  }),
  'wrong-version': ({ node, found, expected }: Values<'node', 'expected'> & { found: number | null }) => ({
    found: `The configuration of ${node} had version ${expected - 1}. Then ${node} appended a new configuration ${found === null ? 'without a version' : `with version ${found}`}.`,
    expected: `the new configuration has version ${expected}. Each change adds 1, so that the leader can recognize outdated requests.`,
    hint: 'Does each `propose` get the latest `version` plus 1?',
  }),
  'second-change': ({ node, member }: Member) => ({
    found: `The latest configuration of the leader ${node} was not committed yet. But ${node} already appended another configuration, to change ${member}.`,
    expected: `${node} changes nothing until the previous configuration is committed. Two changes at once can give two leaders in one term.`,
    hint: 'Does each `propose` run only if `canChange` is true? Is `canChange` always false in case B of step 2?',
  }),
  'outdated-change': ({ node, change, member, read, version }: Change & Values<never, 'read' | 'version'>) => ({
    found: `The configuration of the leader ${node} had version ${version}. A request to ${change} ${member} arrived with the older version ${read}. ${node} accepted this request.`,
    expected: `${node} ignores the request, because the members have changed since the operator read them. A late request could undo a newer change.`,
    hint: 'Look at case C of step 2. What shows that a request is late? This also applies to a removal.',
    suspect: 'onChangeMembers',
  }),
  'needless-change': ({ node, change, member }: Change) => ({
    found: `${member} was ${change === 'add' ? 'already' : 'not'} a member. The leader ${node} received a request to ${change} ${member}, and appended an entry.`,
    expected: `${node} ignores the request. ${change === 'add' ? `Otherwise, ${member} can be listed twice, and count twice for a majority` : 'A needless configuration delays real changes, and makes their requests outdated'}.`,
    hint: 'Before each `propose`, do you check `message.change`, and look for the node in both lists?',
    suspect: 'onChangeMembers',
  }),
  'last-voter-removed': ({ node }: Values<'node'>) => ({
    found: `${node} was the only voter. ${node} accepted a request to remove itself, so no voter is left.`,
    expected: `${node} ignores the request. Without voters, the cluster can never commit an entry again.`,
    hint: 'How many voters remain after this change? Learners do not count.',
    suspect: 'onChangeMembers',
  }),
  'follower-changes': ({ node }: Values<'node'>) => ({
    found: `The follower ${node} received a request to add a member, and changed its log.`,
    expected: `${node} ignores the request, because only a leader creates entries.`,
  }),
  'own-term-missing': ({ node, term }: Values<'node', 'term'>) => ({
    found: `${node} became the leader of term ${term}. No entry of term ${term} was committed yet. But ${node} already appended a new configuration.`,
    expected: `${node} changes nothing until an entry of term ${term} is committed. Until then, a node with another change, from an earlier leader, may still win an election, and overwrite committed entries.`,
    hint: 'Compare the cases B and C of step 3. What differs in the leader’s `state`? Does each `propose` depend on `canChange`?',
    hintsOf: 'own-term-first',
  }),
  'votes-too-early': ({ node, member, stored, committed }: Values<'node' | 'member', 'stored' | 'committed'>) => ({
    found: `The leader ${node} had committed ${committed} entries. The new node ${member} had confirmed ${stored === 0 ? 'none' : `only ${stored}`} of them. But ${node} made ${member} a voter.`,
    expected: `${member} is a learner until it stores the committed entries. Otherwise, writes may have to wait for ${member}.`,
    hint:
      stored === 0
        ? 'Into which list does `onChangeMembers` put a new node?'
        : 'What are `matchIndex` and `state.commitIndex` in `onLearnerProgress`? How do you compare them?',
  }),
  'never-votes': ({ node, member }: Member) => ({
    found: `The learner ${member} confirmed the whole log of the leader ${node}. But ${node} did not move ${member} from \`learners\` to \`voters\`.`,
    expected: `${node} appends a configuration in which ${member} is a voter, because ${member} has caught up.`,
    hint: 'Which condition stops `onLearnerProgress` from calling `propose`? If none does, do you change both lists?',
    suspect: 'onLearnerProgress',
  }),
  'not-sent': ({ node, member }: Member) => ({
    found: `${member} is a learner. At a heartbeat, the leader ${node} sent no AppendEntries to ${member}.`,
    expected: `\`logReceivers\` returns every learner, so that ${member} receives the log and the heartbeats.`,
    hint: 'Does `logReceivers` return all `learners` that `membersAt` finds?',
    suspect: 'logReceivers',
  }),
  'wrong-majority': ({ voters, stored, found, expected, length }: WrongMajority) => ({
    found: `${voters.includes('n1') ? '' : 'The leader n1 is not a voter. '}The voters store the log up to these entries: ${list(voters.map((name) => `${stored[name] ?? (name === 'n1' ? length : 0)} on ${name}`))}. \`majorityIndex\` returned ${found ?? 'nothing'}.`,
    expected: `\`majorityIndex\` returns ${expected}. This is the last entry that ${voters.length === 1 ? 'the only voter stores' : `at least ${Math.floor(voters.length / 2) + 1} of the ${voters.length} voters store`}.`,
    suspect: 'majorityIndex',
    hint: 'Does your code use the indexes of exactly these voters, and which index for each? How many voters must store an index, and do you return the highest such index unchanged?',
  }),
  'steps-down-too-early': ({ node }: Values<'node'>) => ({
    found: `The leader ${node} appended a configuration that removes ${node}. Then ${node} stepped down before a majority of the remaining voters stored this entry.`,
    expected: `${node} stays the leader until its removal is committed, because the other nodes still need this entry from ${node}.`,
    hint: 'Which line changes `state.role`? Does it run before the removal is committed?',
  }),
  'stays-leader': ({ node, role }: Values<'node' | 'role'>) => ({
    found: `The leader ${node} removed itself from the voters, and the remaining voters confirmed this change. Now ${node} ${role === 'follower' ? 'is a follower that names itself as the leader' : role === 'leader' ? 'is still the leader' : 'is a candidate'}.`,
    expected: `${node} becomes a follower with \`leader: null\`. Otherwise, ${role === 'candidate' ? 'a removed node competes with the voters' : 'clients still depend on a node that the operator may now turn off'}.`,
    hint: 'When does `onMembersCommitted` change `state.role`, and to which value?',
    suspect: 'onMembersCommitted',
  }),
  'voter-steps-down': ({ node, member }: Member) => ({
    found: `The leader ${node} removed ${member} from the voters. Then ${node} stepped down.`,
    expected: `${node} stays the leader, because it is still a voter. Otherwise, clients must wait for a needless election.`,
    hint: 'Compare the two leaders in the cases of step 6. What differs in their `members`?',
    suspect: 'onMembersCommitted',
  }),
  'non-voter-stands': ({ node, kind }: Values<'node' | 'kind'>) => ({
    found: `${node} ${kind === 'removed' ? 'is not a member in its latest configuration, which is committed' : 'is a learner'}. Its election timer fired, and ${node} started an election.`,
    expected: `\`canStartElection\` returns false, because ${node} is not a voter. Its newer term can make a working leader step down.`,
    hint: `Compare the cases A and ${kind === 'removed' ? 'B of step 6. Do you check whether the removal is committed? The entry at `commitIndex` is committed too.' : 'C of step 6. Which node was a voter before?'}`,
    suspect: 'canStartElection',
  }),
  'voter-does-not-stand': ({ node }: Values<'node'>) => ({
    found: `${node} is a voter in its latest configuration. Its election timer fired, but ${node} started no election.`,
    expected: '`canStartElection` returns true for every voter. Otherwise, the cluster may stay without a leader.',
    hint: 'Which condition makes `canStartElection` return false here? The configuration does not have to be committed.',
    suspect: 'canStartElection',
  }),
  'removal-stops-elections': ({ node }: Values<'node'>) => ({
    found: `${node} was a voter. Its latest configuration removes ${node}, but is not committed yet. The election timer fired, and ${node} started no election.`,
    expected: `${node} starts an election. Until its removal is committed, ${node} may be the only node that can win. Without this election, the cluster may never get a leader again.`,
    hint: 'Look at case A of step 6. Can n2 win? How can n1 distinguish this case from the cases B and C?',
    suspect: 'canStartElection',
  }),
  disturbed: ({ node, role, term }: Values<'node' | 'role', 'term'>) => ({
    found: `${role === 'leader' ? `${node} was the leader` : `${node} had received a heartbeat less than \`electionTimeout.min\` ago`}. A vote request of term ${term} arrived. ${node} did not ignore the request, and moved to term ${term}.`,
    expected: '`ignoresVoteRequest` returns true, because the cluster probably has a working leader.',
    hint: `${role === 'leader' ? 'Does `ignoresVoteRequest` always return true on a leader?' : 'How much time has passed since `state.lastContact`? How do you compare it?'} Do not look at which node asks.`,
    suspect: 'ignoresVoteRequest',
  }),
  'ignores-every-request': ({ node, silence }: Values<'node', 'silence'>) => ({
    found: `${node} ${silence === 0 ? 'had never received a heartbeat' : `had received no heartbeat for ${silence} ms, which is longer than \`electionTimeout.min\``}. Then a candidate with an up-to-date log asked for a vote. ${node} ignored the request.`,
    expected: `${node} grants its vote, because the cluster may need a new leader. A follower ignores requests only shortly after a heartbeat.`,
    hint: 'Only the role, and a heartbeat less than `electionTimeout.min` ago, may decide. Do not look at which node asks. Which values does `ignoresVoteRequest` compare?',
    suspect: 'ignoresVoteRequest',
  }),
  'removal-not-sent': ({ node, member }: Member) => ({
    found: `The leader ${node} removed ${member}, and ${member} has not confirmed this entry yet. At a heartbeat, ${node} sent nothing to ${member}.`,
    expected: `\`logReceivers\` returns ${member} too. Otherwise, ${member} never learns that it was removed, and starts elections.`,
    hint: 'Does `logReceivers` return all of `formerMembers(state)`?',
    suspect: 'logReceivers',
  }),
} satisfies MistakeTexts;
