/** Tests a leader whose `onElected` runs again in the same term, as it does when stage 08 changes the voters. */
import type { Replication, State } from '@weekend/raft';
import { ignoreUnwrittenHandlers } from '../../ignore-unwritten.ts';
import { withOddInput } from '../../scenario.ts';
import type { RuleViolation } from '../../suite.ts';
import { memberChangeValue, three } from '../raft/messages.ts';
import { setPeers } from '../raft/test-nodes.ts';
import { check } from './check.ts';
import { CorrectFollower } from './correct-followers.ts';
import { formatLog } from './entries.ts';
import { LeaderChecker, type LeaderRule, leaderWithRule } from './leader-checker.ts';
import { answered, createRequest, valueIn } from './recording-client.ts';
import { handlersOf, type ReplicationScenario, runReplicationScenarios } from './test-nodes.ts';

export function runMemberChanges(stage: Replication, rule: LeaderRule): RuleViolation | undefined {
  const scenarios = [
    ...(rule === 'messages' ? [startsAgain(rule, ['n2'], false), startsAgain(rule, ['n2'], true)] : []),
    startsAgain(rule, [], true),
  ].map((each) => withOddInput('members', each));
  if (rule === 'messages') scenarios.push(withOddInput('return', returnsWithShorterLog));
  return runReplicationScenarios(withMemberChanges(stage), handlersOf.leader, scenarios);
}

/** Calls `onElected` again before the leader appends a write of `memberChangeValue`. */
function withMemberChanges(stage: Replication): Replication {
  const handlers = ignoreUnwrittenHandlers(stage, handlersOf.leader, ['onCommand']);
  return {
    ...handlers,
    onCommand(state, command, world) {
      if (valueIn(command) === memberChangeValue) {
        Object.assign(state.role, { nextIndex: {}, matchIndex: {} });
        handlers.onElected(state, world);
      }
      return handlers.onCommand(state, command, world);
    },
  };
}

/**
 * Only the followers in `reached` get two entries before the change. The leader must go back through these entries, even
 * if it has committed them, and even if a reply from before the change arrives late.
 */
const startsAgain =
  (rule: LeaderRule, reached: readonly string[], hasLateReplies: boolean): ReplicationScenario =>
  (testNodes) => {
    const leader = leaderWithRule(rule)(testNodes, three, [1], { term: 6 });
    const late = leader.letters
      .splice(0)
      .map(({ to, message }) => ({ from: to, reply: leader.peer(to).answer(message) }));
    for (const value of ['a', 'b']) {
      leader.asks(value);
      leader.round(reached);
    }
    // `asks` expects exactly one new entry, but `onElected` may also append a no-op.
    leader.node.hears('c1', createRequest(memberChangeValue));
    if (rule === 'messages') checkAppended(leader.node.state);
    if (hasLateReplies) for (const { from, reply } of late) leader.reply(from, reply);
    if (rule === 'messages') leader.bringsUpToDate();
  };

/** An operator removes n3, and adds it again with an empty disk. Stage 08 may promote it before it has all entries. */
const returnsWithShorterLog: ReplicationScenario = (testNodes) => {
  const leader = leaderWithRule('messages')(testNodes, three, [1], { term: 6 });
  leader.asks('a');
  leader.bringsUpToDate();
  const [{ node }, n2] = [leader, leader.peer('n2')];
  const shorterLog = node.state.log.slice(0, -1);
  function changePeers(followers: readonly CorrectFollower[]): LeaderChecker {
    setPeers(
      node,
      followers.map(({ me }) => me),
    );
    node.hears('c1', createRequest(memberChangeValue));
    return new LeaderChecker(node, followers, 'messages');
  }
  changePeers([n2]).rounds(10);
  changePeers([n2, new CorrectFollower('n3', shorterLog)]).bringsUpToDate();
};

function checkAppended(state: State): void {
  const { me: node, currentTerm: term, log } = state;
  const position = log.findIndex(({ command }) => valueIn(command) === memberChangeValue);
  const [end, returned] = [position < 0 ? log.length : position, answered(state)];
  const values = { node, term, end, returned, log: formatLog(log) };
  check(position >= 0 && returned === end + 1, 'command-not-appended', values);
}
