/** The check of the book's Paxos challenge, and the ideas that lead from the simplest one to Paxos. */
import type { Address, Protocol, Shape } from '@weekend/protocol';
import { type CheckOptions, type CheckResult, checkProtocol } from '../src/check-protocol.ts';
import { createPaxos, mistakes } from './paxos.ts';

interface Consensus extends Shape {
  State: { learned: string | null };
  Message: { kind: string; value?: string };
}

interface Voting extends Shape {
  State: { me: Address; peers: readonly Address[]; vote: string | null; learned: string | null };
  Message: { kind: 'Propose' | 'Vote' | 'Learn'; value: string };
  Durable: { vote: string };
}

const values = ['A', 'B'];

export const checkConsensus = (
  node: Protocol<Consensus>,
  changes: Partial<CheckOptions<Consensus, { first: string }>> = {},
): CheckResult =>
  checkProtocol<Consensus, { first: string }>({
    nodes: { n1: node, n2: node, n3: node },
    injections: values.map((value) => ({ from: 'client', message: { kind: 'Propose', value }, times: 3 })),
    crashes: 3,
    past: { first: '' },
    invariants: [
      {
        name: 'Agreement',
        check({ state }, past) {
          if (!state?.learned) return undefined;
          past.first ||= state.learned;
          return state.learned === past.first ? undefined : `${past.first} and ${state.learned}`;
        },
      },
    ],
    goals: values.map((value) => ({ name: `learn ${value}`, isReached: ({ state }) => state?.learned === value })),
    eventually: {
      name: 'Progress',
      down: 1,
      clientsRetry: true,
      check: (states) => (states.some((state) => state.learned) ? undefined : 'no running node learns a value'),
    },
    ...changes,
  });

const createNode = (onMessage: Protocol<Voting>['onMessage']): Protocol<Voting> => ({
  start: (me, peers, { vote = null }) => ({ me, peers, vote, learned: null }),
  onMessage,
  onTimer() {},
});

const decidesAlone = createNode((state, _from, message, world) => {
  if (message.kind === 'Learn') state.learned = message.value;
  else if (state.me !== 'n1') world.send('n1', message);
  else {
    state.vote ??= message.value;
    world.save({ vote: state.vote });
    for (const peer of state.peers) world.send(peer, { kind: 'Learn', value: state.vote });
  }
});

const learnsFirstValue = createNode((state, _from, { value }, world) => {
  if (state.learned) return;
  state.learned = value;
  for (const peer of state.peers) world.send(peer, { kind: 'Learn', value });
});

const votesOnce = ({ savesVote }: { savesVote: boolean }): Protocol<Voting> =>
  createNode((state, _from, { kind, value }, world) => {
    state.vote ??= value;
    if (savesVote) world.save({ vote: state.vote });
    if (kind === 'Propose') for (const peer of state.peers) world.send(peer, { kind: 'Vote', value: state.vote });
    // Two votes are a majority of three.
    else if (value === state.vote) state.learned = value;
  });

type Idea = [name: string, protocol: Protocol<Consensus>];

export const stuckIdeas: Idea[] = [
  ['n1 decides alone', decidesAlone],
  ['each node votes once, and saves its vote', votesOnce({ savesVote: true })],
];

export const unsafeIdeas: Idea[] = [
  ['each node learns the first value', learnsFirstValue],
  ['each node votes once', votesOnce({ savesVote: false })],
  ...mistakes.map((mistake): Idea => [`Paxos ${mistake}`, createPaxos(mistake)]),
];

export const correctIdeas: Idea[] = [
  ['Paxos', createPaxos()],
  ['Paxos with a retry timer', createPaxos(undefined, { hasTimer: true })],
];
