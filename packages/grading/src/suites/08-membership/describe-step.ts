/** Describes what a handler call has done with the members of the cluster. */
import { findDifference } from '@weekend/protocol';
import { membersAt, type State } from '@weekend/raft';
import { type DescribeStep, describeNode, listNodes, type Step } from '../07-snapshots/format-steps.ts';
import { event } from './check.ts';

export const describeStep: DescribeStep = (step, i, steps) => {
  const { cause, before, after, isLast } = step;
  const { me: node, commitIndex: index } = after;
  const hasChanged =
    findDifference(membersAt(before), membersAt(after), '') !== undefined &&
    !['restart', 'snapshot'].includes(cause.kind);
  const wasLeader = before.role.kind === 'leader';
  const isCommitted = index > before.commitIndex && steps[i + 1]?.cause.kind !== 'snapshot';
  const committed = isCommitted && event('progress-committed', { index });
  const replied = isLast
    ? steps.filter((each) => each.cause.kind === 'AppendEntriesReply').map(({ from }) => from)
    : [];
  const silent = before.peers.filter((peer) => !replied.includes(peer));
  const isAnySilent =
    wasLeader && !hasChanged && before.commitIndex === before.log.length && replied.length > 0 && silent.length > 0;
  return [
    isAnySilent && event('voters-silent', { node, voters: listNodes(silent) }),
    describeCause(step, isLast || hasChanged, steps.at(-1)?.cause.kind === 'RequestVote'),
    wasLeader && cause.kind !== 'ChangeMembers' && committed,
    ...describeNode(step, i, steps),
    !wasLeader && committed,
    (hasChanged || i === 0) && describeMembers(after, wasLeader && cause.kind !== 'AppendEntries'),
    // A single voter commits its change at once.
    cause.kind === 'ChangeMembers' && !isLast && committed,
    wasLeader && after.role.kind === 'follower' && event('leader-steps-down', { node }),
  ];
};

/** The text of a wrong `majorityIndex` contains the voters' indexes. */
export const describeMajority: DescribeStep = ({ after, isLast }) =>
  isLast ? [describeMembers(after, false), describeSnapshot(after), event('majority-needed', { node: after.me })] : [];

/** `matters`: whether the step has changed the members or has failed. `isAboutVotes`: whether heartbeats matter. */
function describeCause({ cause, from, before, after }: Step, matters: boolean, isAboutVotes: boolean): string | false {
  const { me: node } = after;
  switch (cause.kind) {
    case 'ChangeMembers': {
      const { change, node: member, version } = cause;
      return matters && event(change === 'add' ? 'add-requested' : 'remove-requested', { node, member, version });
    }
    case 'AppendEntries':
      if (cause.entries.length === 0) return isAboutVotes && event('leader-heard', { node, from });
      return cause.prevLogIndex < before.log.length
        ? event('log-overwritten', { node, from, index: cause.prevLogIndex + 1 })
        : event('entries-received', { node, from });
    case 'AppendEntriesReply':
      // The replies of the voters show in what is committed, unless the handler has thrown and left no state.
      return (
        (!before.peers.includes(from) || (matters && after === before)) &&
        event('entries-confirmed', { from, index: cause.matchIndex })
      );
    case 'RequestVote':
      return matters && event('vote-requested', { node, from, term: cause.term });
    case 'election':
      return matters && event('election-due', { node });
    default:
      return cause.kind === 'snapshot' && describeSnapshot(after);
  }
}

const describeSnapshot = ({ me: node, snapshot }: State): string | false =>
  snapshot !== undefined && event('members-compacted', { node, index: snapshot.lastIndex });

function describeMembers(state: State, isAppended: boolean): string {
  const [{ me: node }, { index, members: latest }] = [state, membersAt(state)];
  const [voters, learners] = [listNodes(latest.voters), listNodes(latest.learners)];
  if (index === 0) return event('members-initial', { node, voters });
  let members = event('members-listed', { version: `${latest.version}`, voters });
  if (latest.learners.length > 0) members = event('learners-listed', { members, learners });
  return event(isAppended ? 'members-appended' : 'members-latest', { node, index, members });
}
