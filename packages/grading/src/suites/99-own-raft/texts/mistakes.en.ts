/** The English texts of the mistakes of stage 99. The broken rule chooses the hint, because any milestone can find any mistake. */
import type { MistakeTexts } from '../../../texts/texts.ts';
import { limits } from '../limits.ts';

type Node = { node: string };
type Asked = Node & { request: string };
type Read = Asked & { value: string };
/** A node has lost a request in a restart, or deleted one that its leader has at the same position. A correct Raft seldom does that. */
export type Loss = Node & { isRestart: boolean };
type AfterLoss = { loss: Loss | null };
type Place = Asked & AfterLoss & { position: number; isLeader: boolean };
/** `nodes`: a minority of the cluster's `size`. */
type Minority = { nodes: string; size: number };
type TermChange = Node & { before: number; term: number; isRestart: boolean };
type NoLeader = {
  ms: number;
  nodes: string;
  cause: 'silence' | 'votes' | 'logs';
  hasNoTimer: boolean;
  isAhead: boolean;
};

const lossHint = ({ node, isRestart }: Loss): string =>
  isRestart
    ? `${node} restarted, and lost requests of its log. Does it save its log in each event that changes it? Does \`start\` read it from \`saved\`?`
    : `${node} deleted a request that its leader has at the same position. Does a follower keep its later entries if a message is short or late, and nothing conflicts?`;

const aheadHint = (node: string): string =>
  `${node} is in a higher term than its leader. Does it answer a message of an older term, so that the leader steps down?`;

const commitHint = (isLeader: boolean, loss: Loss | null): string =>
  loss
    ? lossHint(loss)
    : isLeader
      ? "Which copies did the leader count? Does it count only replies of its current term, and forget what it knew in an earlier one? Does a follower's reply claim only entries that match the leader's?"
      : 'Does the follower refuse a message of an older term, or one whose previous entry has another term in its log? Does it replace conflicting entries, and commit only as far as this message has confirmed its log?';

export const mistakes = {
  'inspect-threw': ({ node, error }: Node & { error: string }) => ({
    found: `\`inspect\` threw an error for ${node}: ${error}.`,
    expected: 'a `View` after each handler call.',
    hint: 'Does `inspect` work in each role, with an empty log, and with entries that have no request?',
  }),
  'wrong-view': ({ node, field, value }: Node & { field: string; value: string }) => ({
    found: `\`inspect\` returned a \`View\` for ${node} whose \`${field}\` is \`${value}\`.`,
    expected: 'a whole number, a boolean, and two arrays of requests as the clients sent them.',
    hint: 'Does `inspect` return all four fields? Does it take each request out of your entry, and skip entries without one?',
  }),
  'committed-not-in-log': ({ node, request, position }: Place) => ({
    found: `${request} is at position ${position} of the committed requests of ${node}, but not of its log.`,
    expected: '`committed` is the beginning of `log`.',
    hint: 'Does `inspect` build both lists from the same entries? Or has this event deleted a committed entry?',
    hintsOf: 'replicates',
  }),
  'term-decreased': ({ node, before, term, isRestart }: TermChange) => ({
    found: `${node} sent a message in term ${before}, and is now in term ${term}.`,
    expected: 'a term never decreases, even after a restart.',
    rule: 'Raft §5.1; Figure 2',
    hint: isRestart
      ? `Did ${node} save its term in the event that changed it? Does \`start\` read it from \`saved\`?`
      : 'Does your code take the term of a message even if it is older?',
    hintsOf: isRestart ? 'restarts' : 'elects',
  }),
  'leader-without-majority': ({ node, term, nodes, size }: Node & Minority & { term: number }) => ({
    found: `${node} became the leader of term ${term}. Of ${size} nodes, only these have reached that term: ${nodes}.`,
    expected: 'a leader has the votes of a majority in its own term.',
    rule: 'Raft §5.2',
    hint: 'Does the candidate count only granted votes of its current term, and each node once? Does it need more than half of all nodes, counting itself?',
    hintsOf: 'elects',
  }),
  'leads-newer-term': ({ node, term }: Node & { term: number }) => ({
    found: `The leader ${node} moved to term ${term}, and is still a leader.`,
    expected: 'a node leads only a term whose election it has won.',
    rule: 'Raft §5.1',
    hint: 'Does a leader become a follower whenever its term changes?',
    hintsOf: 'elects',
  }),
  'two-leaders': ({ node, other, term, restarted }: Node & { other: string; term: number; restarted: string }) => ({
    found: `${other} and ${node} both became the leader of term ${term}.`,
    expected: 'at most one leader per term.',
    rule: 'Election Safety (Raft Figure 3)',
    hint: restarted
      ? `${restarted} restarted in this term. Did it vote before and after? Does it save each vote, also the one for itself, and read it in \`start\`?`
      : 'Did a node vote twice in this term, counting the vote for itself? If not, did a candidate count a refused, old or repeated vote, or need only half of the nodes?',
    hintsOf: restarted ? 'restarts' : 'elects',
  }),
  'commit-without-majority': ({ node, request, position, isLeader, loss, nodes, size }: Place & Minority) => ({
    found: `${node} committed ${request} at position ${position}. Of ${size} nodes, only these have it there: ${nodes}.`,
    expected: 'a request is committed only when a majority stores it.',
    rule: 'Raft §5.3',
    hint: commitHint(isLeader, loss),
    hintsOf: 'replicates',
  }),
  'commits-differ': ({
    node,
    request,
    position,
    isLeader,
    loss,
    other,
    earlier,
  }: Place & { other: string; earlier: string }) => ({
    found: `${node} has committed ${request} at position ${position}, but ${other} committed ${earlier} there.`,
    expected: 'all nodes commit the same requests in the same order.',
    rule: 'State Machine Safety (Raft Figure 3)',
    hint: commitHint(isLeader, loss),
    hintsOf: 'replicates',
  }),
  'commit-lost': ({
    node,
    other,
    request,
    cause,
    nodes,
    size,
  }: Asked & Minority & { other: string; cause: 'restart' | 'leader' | 'other' }) => ({
    found: `${node} lost ${request}, which ${other} had committed. Of ${size} nodes, only these still have it at its position: ${nodes}.`,
    expected: 'a committed request stays in the logs of a majority.',
    rule: 'Raft §5.3; Figure 2',
    hint: {
      restart: lossHint({ node, isRestart: true }),
      leader:
        'Did the deleted entry really conflict with an entry of the message? Does the follower keep its later entries if a message is short, late or of an older term?',
      other: `The event was no message of the leader of the current term. Does ${node} refuse entries from an older term?`,
    }[cause],
    hintsOf: { restart: 'restarts', leader: 'replicates', other: 'partitions' }[cause],
  }),
  'leader-without-commit': ({
    node,
    term,
    request,
    other,
    isOld,
  }: Asked & { term: number; other: string; isOld: boolean }) => ({
    found: `${node} leads term ${term}, but its log does not have ${request} at the position where ${other} committed it.`,
    expected: 'a leader has all requests that were committed up to its term.',
    rule: 'Leader Completeness (Raft Figure 3)',
    hint: isOld
      ? `${other} committed this request in a later term than the one in which it entered a log. Did a majority have an entry of that later term (§5.4.2, Figure 8)? If so, why did ${node} get its votes (§5.4.1)?`
      : `Did a node with this request vote for ${node}? Does a voter compare the terms of the last entries first, and the lengths only if these terms are equal (§5.4.1)? Does a candidate count only granted votes of its term?`,
    hintsOf: 'failover',
  }),
  'wrong-reply': ({ node, request, seq, reply }: Asked & { seq: number; reply: string }) => ({
    found: `${node} answered ${request} with \`${reply}\`.`,
    expected: `\`Value\` with a string or null for a get, \`Done\` for a write, or \`NotLeader\`. The \`seq\` is ${seq}.`,
    rule: 'Raft §8',
    hint: 'Is this the reply to another request, for example to one that has replaced this one in the log? Does a missing key give null?',
    hintsOf: 'replicates',
  }),
  'done-before-commit': ({ node, request, isInLog }: Asked & { isInLog: boolean }) => ({
    found: `${node} answered ${request} with \`Done\`, but no node has this request in \`committed\`.`,
    expected: '`Done` only after the commit.',
    rule: 'Raft §5.3',
    hint: isInLog
      ? 'Does the node wait until this entry is committed? Does `inspect` include the last committed entry?'
      : `The request is not in the log of ${node}. Has another leader's entry replaced it, while its client was still waiting for that index? Or does the node mistake it for a repeated request?`,
    hintsOf: 'replicates',
  }),
  'applied-twice': ({ node, request, value, write }: Read & { write: string }) => ({
    found: `${node} answered ${request} with ${value}. That is the value if repeated writes, such as ${write}, take effect again.`,
    expected: 'a write takes effect once, even if it is in the log twice.',
    rule: 'Raft §8',
    hint: 'When a node applies an entry, how does it know that it has already applied this request, or a later one of the same `client`? The address in `from` changes with each attempt.',
    hintsOf: 'once',
  }),
  'wrong-value': ({ node, request, value, newest }: Read & { newest: string }) => ({
    found: `${node} answered ${request} with ${value}, but the committed writes never give the key this value.`,
    expected: `the result of applying each committed write once, in order. The newest value is ${newest}.`,
    rule: 'Linearizability (Raft §8)',
    hint: 'Does the node apply only committed writes, skip none, and apply none twice? Does an append treat a missing key as empty? Is this the reply to another request?',
    hintsOf: 'replicates',
  }),
  'stale-read': ({
    node,
    request,
    value,
    write,
    cause,
  }: Read & { write: string; cause: 'outdated' | 'not-committed' | 'not-applied' }) => ({
    found: `${node} answered ${request} with ${value}, the value before ${write}. A client had received a newer result before this get arrived.`,
    expected: 'a get sees each write that was answered or read before the get arrived.',
    rule: 'Linearizability (Raft §8)',
    hint: {
      outdated: `${node} is not the latest leader. Before it answers, does it make sure that a majority still follows it? Does each reply that it counts answer a message that it sent in this term, and after the get arrived?`,
      'not-committed': `${node} is the latest leader, but does not know yet that this write is committed. Does it wait for a commit in its own term before it answers a get?`,
      'not-applied': `${node} has committed this write. Had it applied the write when it read the value? Did it skip the write as a repeated request? Is this the reply to another request?`,
    }[cause],
    hintsOf: cause === 'not-applied' ? 'replicates' : 'partitions',
  }),
  'empty-value': ({ node, request, write }: Read & { write: string }) => ({
    found: `${node} answered ${request} with null, although it has committed ${write}.`,
    expected: 'the empty string. Only a missing key gives null.',
    hint: 'Does your code use `||` or `if (value)`, for which an empty string is false?',
  }),
  'inherited-key': () => ({
    found: 'A get of the missing key `constructor` does not return null.',
    expected: 'null, as for each missing key.',
    hint: 'Each `{}` inherits properties such as `constructor`. Use `Object.hasOwn`, or give your keys a prefix.',
  }),
  'no-leader': ({ node, ms, nodes, cause, hasNoTimer, isAhead }: Node & NoLeader) => ({
    found: `In ${ms / 1000} s without faults, ${nodes} did not agree on a leader that stays.`,
    expected: 'one leader, whose term all running nodes know.',
    rule: 'Raft §5.2',
    hint: {
      silence:
        'No node has received a message from a peer. Does `start` set a timer? What does a node send when that timer fires?',
      votes:
        'Does each role have a running timer, also after a lost election? Can a node vote again in a newer term? Does a candidate count its own vote?',
      logs: 'Would all running nodes vote for the node with the newest log, even if that log is shorter (§5.4.1)? Does that node still have a running election timer? Does a new leader send heartbeats?',
    }[cause],
    hintsOf: cause === 'logs' && !hasNoTimer ? 'failover' : 'elects',
    ...(isAhead && { hint: aheadHint(node), suspect: 'onMessage' }),
    ...(hasNoTimer && {
      hint: `${node} has no running timer, so no timeout can start its election. A timer fires only once. Does a node set it in \`start\`, with each election, and when it stops being the leader?`,
    }),
  }),
  'timeout-limit': ({ min, max }: { min: number; max: number }) => ({
    found: `The cluster has no leader that stays. In 40 starts without messages, a node began its first election after ${min} to ${max} ms.`,
    expected: `election timeouts between ${limits.minTimeout} and ${limits.maxTimeout} ms, from a range that is at least ${limits.timeoutRange} ms wide.`,
    rule: 'The limits of the task; Raft §5.2',
    hint: 'Does a node choose a new random timeout each time? `world.setTimer(name, min, max)` does that.',
    hintsOf: 'elects',
  }),
  'leader-changes': ({ node, leader, silence }: Node & { leader: string; silence: number }) => ({
    found:
      node === leader
        ? `Without any fault, the leader ${leader} left its role or its term.`
        : `Without any fault, ${node} left the term of the leader ${leader}, ${silence} ms after its last message from ${leader}.`,
    expected: `the leader stays. It sends a heartbeat at least every ${limits.maxHeartbeat} ms, and twice within the shortest election timeout.`,
    rule: 'Raft §5.2',
    hint:
      node === leader
        ? 'Does the election timer still start an election after the node has won?'
        : silence > limits.maxHeartbeat + 10
          ? 'Does the leader send heartbeats to each peer, and often enough? A timer fires only once, so is it set again?'
          : 'Does each message of the leader restart the election timer, also if the follower refuses its entries, and also on a candidate of the same term?',
    hintsOf: 'elects',
  }),
  'no-heartbeat': ({ node, leader, silence }: Node & { leader: string; silence: number }) => ({
    found: `${node} started an election, after its leader ${leader} had sent it nothing for ${silence} ms.`,
    expected: `a message to each follower at least every ${limits.maxHeartbeat} ms, also to one that does not reply.`,
    rule: 'Raft §5.2',
    hint: 'Does a heartbeat skip a follower that has not replied? Does a request restart the timer, although not each follower gets it?',
    hintsOf: 'elects',
  }),
  'no-answer': ({
    node,
    ms,
    request,
    reached,
    loss,
  }: Asked & AfterLoss & { ms: number; reached: 'node' | 'get' | 'log' | 'long' | 'commit' }) => ({
    found: `${node} was the leader for ${ms / 1000} s without faults, but answered no attempt within a second. The last one was ${request}.`,
    expected: 'an answer, because a majority is running and connected.',
    rule: 'Raft §5.3, §8',
    hint: {
      node: `The request is not in the log of ${node}. What does the leader do with a request, also with one that it has seen before?`,
      get: 'The get is not in the log. What does the leader do with it? If it should bypass the log, what does it wait for, and can that happen without further writes?',
      log: loss
        ? lossHint(loss)
        : `The request is in the log of ${node}, but not committed. Does the leader go back after a refusal, and send lost entries again? Does it count its own copy? Does a follower's reply claim only entries that match the leader's?`,
      long: `${node} has not committed this request, whose value has ${limits.maxValue} characters. A short request has had its answer. If you limit the size of a message, does it still get at least one entry?`,
      commit: `${node} has committed the request. Does it apply the entry, and reply to the sender, also if the request is repeated?`,
    }[reached],
    suspect: 'onMessage',
    hintsOf: 'replicates',
  }),
  'no-second-answer': ({ node, ms, request }: Asked & { ms: number }) => ({
    found: `${request} had its answer. Its client then sent it again for ${ms / 1000} s, and the leader ${node} did not answer within a second.`,
    expected: 'another answer, because the first one can be lost.',
    hint: 'What does the leader reply to a request that it has already applied?',
    suspect: 'onMessage',
  }),
  'old-address': ({ node, request }: Asked) => ({
    found: `The leader ${node} received ${request}, but the answer went to an earlier address of that client.`,
    expected: 'an answer to `from`, because each attempt of a client has a new address.',
    hint: 'If a node remembers the address of a client, does each request replace it, also a repeated one?',
    suspect: 'onMessage',
    hintsOf: 'replicates',
  }),
  'no-reply': ({ node, request, ms }: Asked & { ms: number }) => ({
    found: `The follower ${node} received ${request}, but its client had no reply after ${ms / 1000} s without faults.`,
    expected: '`NotLeader` or an answer, with the `seq` of the request.',
    hint: "Does a follower reply to a request? If it forwards the request, does the answer reach the client's address?",
    suspect: 'onMessage',
  }),
  'stays-behind': ({
    node,
    leader,
    ms,
    count,
    all,
    hasAll,
    isAhead,
    loss,
  }: Node &
    AfterLoss & { leader: string; ms: number; count: number; all: number; hasAll: boolean; isAhead: boolean }) => ({
    found: `After ${ms / 1000} s without faults under the leader ${leader}, ${node} has committed ${count} of ${all} requests.`,
    expected:
      'each running node learns of each commit. For a follower that is behind, the leader goes back or forward by at least one entry per heartbeat.',
    rule: 'Raft §5.3',
    hint: isAhead
      ? aheadHint(node)
      : hasAll
        ? `${node} has all these requests in its log. Does a heartbeat without entries also raise its commit index?`
        : loss
          ? lossHint(loss)
          : `The log of ${node} does not have all these requests. Does the leader go back after a refusal, and send lost entries again, even without a new request? Does the follower replace conflicting entries? Does its reply claim only entries that match the leader's?`,
    suspect: 'onMessage',
    hintsOf: 'replicates',
  }),
  'endless-events': ({ isTimer, max }: Node & { isTimer: boolean; max: number }) => ({
    found: `The nodes ${isTimer ? 'fire timers' : 'exchange messages'} endlessly: more than ${max} handler calls in one second.`,
    expected: `at most ${max} calls per second, and no timer shorter than ${limits.minTimer} ms.`,
    rule: 'The limits of the task',
    hint: isTimer
      ? 'Which delay does this timer get?'
      : 'Does each reply cause a new message, even if its sender needs nothing more? Does a node reply to a reply?',
    suspect: isTimer ? 'onTimer' : 'onMessage',
    hintsOf: 'frugal',
  }),
  'slow-writes': ({ ms, count, max }: Node & { ms: number; count: number; max: number }) => ({
    found: `20 writes, one after another, took ${ms} ms and ${count} messages.`,
    expected: `at most 800 ms and ${max} messages.`,
    hint:
      ms > 800
        ? 'Does a new entry, or its answer, wait for a timer?'
        : 'Which messages bring a follower nothing new? How often does the leader send heartbeats?',
  }),
  'wrong-compacted': ({ node, value, count }: Node & { value: string; count: number }) => ({
    found: `${node} has \`compacted=${value}\`. So far, the nodes have had ${count} requests in \`committed\`.`,
    expected: 'the number of deleted requests, at first 0. A snapshot replaces only committed requests.',
    rule: 'Raft §7',
    hint: 'Does `compacted` count only requests, and no entries of your own? Does the snapshot end at an applied entry?',
    hintsOf: 'compacts',
  }),
  'long-log': ({ node, count }: Node & { count: number }) => ({
    found: `${limits.compact} ms after \`Compact\`, the log of ${node} still has ${count} requests that it had committed before.`,
    expected: `at most ${limits.maxKept}, because a snapshot replaces the earlier ones.`,
    hint: 'Does a node handle `Compact` in any role, and also while a follower is down? Does `compacted` grow?',
  }),
  'disk-grows': ({ node, writes, size, early }: Node & { writes: number; size: number; early: number }) => ({
    found: `After ${writes} puts of one key, with \`Compact\` after every tenth, the saved data of ${node} has ${size} characters as JSON. During the first 20 puts, it had at most ${early}.`,
    expected: 'the saved data does not grow with the number of writes.',
    hint: 'Does the node also shorten its saved log? Does the snapshot keep only the latest request of each client?',
  }),
} satisfies MistakeTexts;
