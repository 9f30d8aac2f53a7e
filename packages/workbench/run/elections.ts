/**
 * Follows the elections of a run, and describes them with the sentences of the films. Wrong code may be running, so this file counts
 * the votes in the messages, and names a reason only if it has seen that reason.
 */
import type { Address, Trace, TraceEvent } from '@weekend/protocol';
import { lastIndex, lastTerm, type Past, type Raft, type RequestVote, type State, type Term } from '@weekend/raft';
import type { Phrase } from '@weekend/trace-view/film';

/** The latest election of one candidate. Both sets include its own vote. */
interface Candidacy {
  term: Term;
  granted: Set<Address>;
  received: Set<Address>;
}

/** A handler call, with its entries in the trace and the states of its node. */
interface Turn {
  event: TraceEvent<Raft>;
  marks: Trace<Raft>;
  before: State;
  after: State;
}

export const majorityOf = (size: number): number => Math.floor(size / 2) + 1;

/** Returns false for wrong code that only keeps its role while it adopts the term of a message. With Pre-Vote, a reply starts the election. */
function startsElection({ event, marks, before, after }: Turn): boolean {
  if (after.currentTerm === before.currentTerm || after.role.kind === 'follower') return false;
  return event.kind === 'timer' || marks.some((mark) => mark.kind === 'send' && mark.message.kind === 'RequestVote');
}

export class Elections {
  /** Contains only the elections whose start was observed, because the votes of the others are unknown. */
  readonly #candidacies = new Map<Address, Candidacy>();
  /** For each node, the latest term in which it can have set its `votedFor`. */
  readonly #voteTerms = new Map<Address, Term>();

  /** Records the votes of a turn, and returns its lines of the caption. */
  observe(turn: Turn, states: ReadonlyMap<Address, State>, { leaders }: Past): Phrase[][] {
    const { event, before, after } = turn;
    const starts = startsElection(turn);
    const timesOut = event.kind === 'timer' && event.timer === 'election' && before.role.kind !== 'leader';
    const wins = after.role.kind === 'leader' && before.role.kind !== 'leader';

    const ending = starts && timesOut ? this.#describeEnding(before, leaders) : [];
    if (starts) this.#start(after);
    this.#receiveVote(event);
    this.#noteVoteTerm(turn);

    const start: Phrase[] = timesOut ? [['times-out', { node: after.me }]] : [];
    if (starts && after.role.kind === 'candidate')
      start.push(['becomes-candidate', { nodes: after.me, term: after.currentTerm }]);
    const lines = [ending, start, this.#castVote(turn, states), wins ? [this.#describeWin(after)] : []];
    return lines.filter((line) => line.length > 0);
  }

  #find(node: Address, term: Term): Candidacy | undefined {
    const candidacy = this.#candidacies.get(node);
    return candidacy?.term === term ? candidacy : undefined;
  }

  #start({ me, currentTerm, votedFor, role }: State): void {
    const votesForItself = votedFor === me || (role.kind === 'candidate' && role.votes.includes(me));
    const votes = votesForItself ? [me] : [];
    this.#candidacies.set(me, { term: currentTerm, granted: new Set(votes), received: new Set(votes) });
  }

  #receiveVote(event: TraceEvent<Raft>): void {
    if (event.kind === 'deliver' && event.message.kind === 'RequestVoteReply' && event.message.voteGranted)
      this.#find(event.to, event.message.term)?.received.add(event.from);
  }

  #noteVoteTerm(turn: Turn): void {
    const { event, before, after } = turn;
    const { me, votedFor, currentTerm } = after;
    // A node can vote for the same candidate in two terms, which does not change `votedFor`.
    const isRequested = event.kind === 'deliver' && event.message.kind === 'RequestVote' && event.from === votedFor;
    const isNew = votedFor !== before.votedFor || isRequested || (votedFor === me && startsElection(turn));
    if (isNew) this.#voteTerms.set(me, currentTerm);
    else if (!this.#voteTerms.has(me)) this.#voteTerms.set(me, before.currentTerm);
  }

  #castVote(turn: Turn, states: ReadonlyMap<Address, State>): Phrase[] {
    const { event, marks } = turn;
    if (event.kind !== 'deliver' || event.message.kind !== 'RequestVote') return [];
    const { from, to, message } = event;
    const sent = marks.flatMap((mark) => (mark.kind === 'send' && mark.to === from ? [mark.message] : []));
    const replies = sent.filter((reply) => reply.kind === 'RequestVoteReply');
    if (replies.length === 0) return [];
    if (!replies.some(({ voteGranted }) => voteGranted))
      return [['vote-no', { from, to }], ...this.#explainRefusal(turn, from, message, states.get(from))];
    this.#find(from, message.term)?.granted.add(to);
    return [['vote-yes', { from, to }]];
  }

  #explainRefusal({ before, after }: Turn, from: Address, request: RequestVote, sender: State | undefined): Phrase[] {
    const { me, currentTerm: term, votedFor, log } = before;
    if (term > request.term) return [['has-higher-term', { term }]];
    if (term === request.term && votedFor && votedFor !== from && this.#find(votedFor, term)?.granted.has(me))
      return [[votedFor === me ? 'has-own-vote' : 'has-voted', { candidate: votedFor, term: request.term }]];

    // §5.4.1. Wrong code can send other numbers than those of its log, so both must agree.
    const isAheadOf = (otherTerm: Term, index: number): boolean =>
      lastTerm(log) === otherTerm ? lastIndex(log) > index : lastTerm(log) > otherTerm;
    const isAheadOfSender = sender && isAheadOf(lastTerm(sender.log), lastIndex(sender.log));
    if (isAheadOfSender && isAheadOf(request.lastLogTerm, request.lastLogIndex)) return [['has-newer-log', { from }]];

    if (after.currentTerm < request.term) return [['has-lower-term', { term: after.currentTerm }]];
    if (!votedFor || votedFor === from || votedFor !== after.votedFor) return [];
    const isOld = (this.#voteTerms.get(me) ?? term) < request.term;
    return [[isOld ? 'has-old-vote' : 'has-other-vote', { candidate: votedFor }]];
  }

  #describeWin({ me: node, currentTerm: term, peers }: State): Phrase {
    const voters = this.#find(node, term)?.received;
    if (!voters) return ['leads', { node, term }];
    const size = peers.length + 1;
    const id = voters.size >= majorityOf(size) ? 'wins' : 'wins-too-early';
    return [id, { node, term, size, votes: voters.size, others: [...voters].join(' ') }];
  }

  /** Describes the term that a node leaves for a new election. */
  #describeEnding({ me: node, currentTerm: term, peers, role }: State, leaders: Past['leaders']): Phrase[] {
    const size = peers.length + 1;
    const needed = majorityOf(size);
    const rivals = [...this.#candidacies].filter(([, candidacy]) => candidacy.term === term);
    const hasNoWinner = rivals.length > 0 && leaders[term] === undefined;
    const result: Phrase[] = hasNoWinner ? [['no-winner', { term }]] : [];

    const voters = new Set(rivals.flatMap(([, { granted }]) => [...granted]));
    const isSplit = hasNoWinner && voters.size >= needed && rivals.every(([, { granted }]) => granted.size < needed);
    const nodes = rivals.map(([name]) => name).sort();
    if (isSplit) return [...result, ['split-vote', { nodes: nodes.join(' '), needed }]];

    const votes = this.#find(node, term)?.received.size;
    const hasTooFew = role.kind === 'candidate' && votes !== undefined && votes < needed;
    return hasTooFew ? [...result, ['too-few-votes', { node, term, votes, needed }]] : result;
  }
}
