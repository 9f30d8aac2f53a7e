/** Single-decree Paxos, and wrong versions of it. */
import type { Address, Protocol, World } from '@weekend/protocol';

interface Proposal {
  ballot: number;
  value: string;
}

interface Paxos {
  State: Paxos['Durable'] & {
    me: Address;
    nodes: Address[];
    /** The value that a client has proposed to this node. */
    wish: string | null;
    /** The promises for `ballot`, in the order of their arrival. Null after this node has sent `Accept`. */
    promises: { from: Address; accepted: Proposal | null }[] | null;
    /** The highest ballot that each acceptor has reported. */
    votes: Record<Address, number>;
    learned: string | null;
  };
  Message:
    | { kind: 'Propose'; value: string }
    | { kind: 'Prepare'; ballot: number }
    | { kind: 'Promise'; ballot: number; accepted: Proposal | null }
    | ({ kind: 'Accept' | 'Accepted' } & Proposal);
  Timer: 'retry';
  Durable: { promised: number; accepted: Proposal | null; ballot: number };
}

export const mistakes = [
  'ignores the accepted value',
  'does not save its promise',
  'does not save the accepted value',
  'rounds the majority down',
  'accepts an old ballot',
  'adopts the first reported value',
  'accepts without raising its promise',
] as const;

type Mistake = (typeof mistakes)[number];

/** Without a timer, each request of a client begins a ballot. */
export const createPaxos = (mistake?: Mistake, { hasTimer = false } = {}): Protocol<Paxos> => ({
  start(me, peers, { promised = 0, accepted = null, ballot = 0 }) {
    const nodes = [me, ...peers].sort();
    return { me, nodes, promised, accepted, ballot, wish: null, promises: null, votes: {}, learned: null };
  },

  onMessage(state, from, message, world) {
    const node = { state, world, mistake, hasTimer };
    if (message.kind === 'Propose') onPropose(node, message.value);
    else if (message.kind === 'Prepare') onPrepare(node, from, message.ballot);
    else if (message.kind === 'Promise') onPromise(node, from, message);
    else if (message.kind === 'Accept') onAccept(node, message);
    else onAccepted(node, from, message);
  },

  onTimer(state, _timer, world) {
    if (state.learned === null) beginBallot({ state, world, mistake, hasTimer });
  },
});

interface Node {
  state: Paxos['State'];
  world: World<Paxos>;
  mistake: Mistake | undefined;
  hasTimer: boolean;
}

function onPropose(node: Node, value: string): void {
  if (node.hasTimer && node.state.wish !== null) return;
  node.state.wish = value;
  beginBallot(node);
}

function onPrepare({ state, world, mistake }: Node, from: Address, ballot: number): void {
  if (ballot <= state.promised) return;
  state.promised = ballot;
  if (mistake !== 'does not save its promise') world.save({ promised: ballot });
  world.send(from, { kind: 'Promise', ballot, accepted: state.accepted });
}

function onPromise(
  { state, world, mistake }: Node,
  from: Address,
  promise: Pick<Paxos['Durable'], 'ballot' | 'accepted'>,
): void {
  const { ballot, promises, wish, nodes } = state;
  if (promise.ballot !== ballot || promises === null || wish === null) return;
  if (promises.some((each) => each.from === from)) return;
  promises.push({ from, accepted: mistake === 'ignores the accepted value' ? null : promise.accepted });
  const needed = Math.floor(nodes.length / 2) + (mistake === 'rounds the majority down' ? 0 : 1);
  if (promises.length < needed) return;
  const reported = promises.flatMap(({ accepted }) => accepted ?? []);
  if (mistake !== 'adopts the first reported value') reported.sort((a, b) => b.ballot - a.ballot);
  state.promises = null;
  for (const node of nodes) world.send(node, { kind: 'Accept', ballot, value: reported[0]?.value ?? wish });
}

function onAccept({ state, world, mistake }: Node, { ballot, value }: Proposal): void {
  if (ballot < state.promised && mistake !== 'accepts an old ballot') return;
  if (mistake !== 'accepts without raising its promise') state.promised = Math.max(state.promised, ballot);
  state.accepted = { ballot, value };
  world.save({ promised: state.promised });
  if (mistake !== 'does not save the accepted value') world.save({ accepted: state.accepted });
  for (const node of state.nodes) world.send(node, { kind: 'Accepted', ballot, value });
}

function onAccepted({ state }: Node, from: Address, { ballot, value }: Proposal): void {
  state.votes[from] = Math.max(state.votes[from] ?? 0, ballot);
  if (Object.values(state.votes).filter((each) => each === ballot).length > state.nodes.length / 2)
    state.learned = value;
}

/** Begins a ballot that no other node uses. */
function beginBallot({ state, world, hasTimer }: Node): void {
  const size = state.nodes.length;
  state.ballot = Math.ceil(Math.max(state.ballot, state.promised) / size) * size + state.nodes.indexOf(state.me) + 1;
  state.promises = [];
  world.save({ ballot: state.ballot });
  for (const node of state.nodes) world.send(node, { kind: 'Prepare', ballot: state.ballot });
  if (hasTimer) world.setTimer('retry', 150, 300);
}
