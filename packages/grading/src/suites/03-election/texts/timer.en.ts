/** Mistakes with the election timer, in English. */
import { heartbeatInterval } from '@weekend/raft/timing';
import type { MistakeTexts } from '../../../texts/texts.ts';
import type { Values } from '../../../texts/values.ts';

export const timer = {
  'timer-not-restarted': ({ node, event }: { node: string; event: RestartEvent }) => ({
    found: `${node} ${restartEvents[event]}. Less than ${heartbeatInterval} ms later, ${node} started an election.`,
    expected:
      event === 'newer-term'
        ? 'the election timer keeps running, so the next election starts later.'
        : `${node} restarts its election timer at that event, and then waits for a full election timeout. Otherwise, its next election starts too early, or never.`,
    hint: 'Does the handler of the marked event set the election timer? With which delay?',
    suspect: restartHandlers[event],
    instead: event === 'newer-term' ? 'the election timer keeps running' : `${node} restarts its election timer`,
  }),
  'heartbeat-without-effect': ({ node }: { node: string }) => ({
    found: `A heartbeat from its leader did not delay the election of ${node}. The test compared runs with and without this heartbeat.`,
    expected: 'every heartbeat of the current leader restarts the election timer.',
    hint: 'When does your `onLeaderHeard` return without setting the timer?',
  }),
  'timer-restarted': ({ node, ms, only }: { node: string; ms: number; only: IrrelevantEvent }) => ({
    found: `For ${ms} ms, ${node} received only ${irrelevantEvents[only]}. In all that time, ${node} started no election.`,
    expected: `${node} starts an election when its timeout ends. These messages must not restart the election timer, because none is a heartbeat of the current leader or gets a vote.`,
    hint: 'Which handlers run for these messages, including `onNewerTerm`? Does one of them set the election timer?',
    hintsOf: 'election-timer',
  }),
  'leader-asked-for-votes': ({ node, term }: { node: string; term: number }) => ({
    found: `${node} was the leader of term ${term}. Its election timer fired, and it asked the other nodes for votes.`,
    expected: 'a leader starts no election.',
    hint: 'What does `onElectionTimeout` do when the node is a leader?',
  }),
  'silent-leader': ({ node, ms }: { node: string; ms: number }) => ({
    found: `${node} received no message for ${ms} ms. In all that time, ${node} started no election.`,
    expected: `${node} starts an election when its timeout ends, because the leader may have crashed.`,
    hint: 'Is the election timer running, and with which delay? Does `onElectionTimeout` always start an election?',
  }),
  'timer-without-delay': ({ node }: { node: string }) => ({
    found: `The election timer of ${node} fires again and again without a delay.`,
    expected: 'the node waits for a full timeout before each election.',
    hint: 'Which delay did you last pass to `world.setTimer`, and what does `onElectionTimeout` do then?',
  }),
  'timeout-too-long': ({ node, elections, hadLeader, timeout, most, entries }: LongTimeout) => ({
    found: `${node} ${entries ? `has ${entries} entries in its log` : `started ${elections} elections and won none`}.${hadLeader ? ` Then ${node} received a heartbeat from a leader.` : ''} Now its election timeout is ${timeout > 86_400_000 ? 'more than a day' : `${timeout / 1000} seconds`}.`,
    expected: `the timeout is at most ${most / 1000} seconds. Otherwise, the cluster can stay without a leader for too long.`,
    hint: entries
      ? 'Does your timeout grow with the log or with `commitIndex`?'
      : 'Does your timeout grow with each election or term? Give it an upper limit, and reset it after a heartbeat.',
    ...(!entries && { suspect: 'onElectionTimeout' }),
  }),
  'same-timeout': ({ nodes, timeout, isDeposed }: { nodes: number; timeout: number; isDeposed?: boolean }) => ({
    found: `The test ran the listed events ${nodes} times. Each time, ${isDeposed ? 'the leader that stepped down' : 'the node'} waited exactly ${timeout} ms for its next election.`,
    expected:
      'the timeout is random, so it differs from run to run. Otherwise, nodes can start their elections at the same time, again and again.',
    hint: randomTimeoutHint,
  }),
  'constant-timeout': ({ node, timeout, times }: { node: string; timeout: number; times: number }) => ({
    found: `${node} started ${times} elections in a row. Before each election, ${node} waited exactly ${timeout} ms.`,
    expected: `${node} chooses a new random timeout for each election. Otherwise, two nodes with the same timeout can split the votes again and again.`,
    hint: randomTimeoutHint,
  }),
} satisfies MistakeTexts;

type LongTimeout = Values<'node', 'elections' | 'timeout' | 'most'> & { hadLeader: boolean; entries?: number };

const restartEvents = {
  heartbeat: 'received a heartbeat from its leader',
  'new-leader': 'received a heartbeat from a new leader',
  vote: 'granted its vote',
  'stepped-down': 'was the leader and became a follower',
  'lost-election': 'was a candidate and received a heartbeat from the winner',
  'newer-term': 'was a candidate and saw a newer term',
};

export type RestartEvent = keyof typeof restartEvents;

const restartHandlers: Record<RestartEvent, string> = {
  heartbeat: 'onLeaderHeard',
  'new-leader': 'onLeaderHeard',
  'lost-election': 'onLeaderHeard',
  vote: 'onRequestVote',
  'stepped-down': 'onNewerTerm',
  'newer-term': 'onNewerTerm',
};

const irrelevantEvents = {
  refusals: 'refusals, and vote requests from another candidate',
  'same-vote': 'copies of one vote',
  'refused-candidate': 'vote requests that it refused',
  'outdated-log': 'vote requests from a candidate with an outdated log',
  'old-leader': 'heartbeats from an older term',
  'old-candidate': 'vote requests from an older term',
  'late-replies': 'late replies',
  'pre-votes': 'PreVotes',
};

export type IrrelevantEvent = keyof typeof irrelevantEvents;

const randomTimeoutHint = '`world.setTimer` takes a range and chooses a random time in it. Which range do you pass?';
