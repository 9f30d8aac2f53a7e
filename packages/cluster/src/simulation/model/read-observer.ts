/**
 * Checks why a leader may answer a read: a majority of its voters was still in its term after the read had arrived, or within the time
 * of a lease. Looks only at messages, so it works with each design of stage 05.
 */
import { type Address, type Millis, type World, withChanges } from '@weekend/protocol';
import {
  electionTimeout,
  type Members,
  type Message,
  membersAt,
  type Raft,
  type RequestId,
  type State,
  type Term,
} from '@weekend/raft';
import type { RunContext } from '../run-context.ts';
import { keyOf } from './folder-key.ts';

/** What has happened in one term. */
interface TermRecord {
  /** When each folder has last sent a reply. */
  repliedAt: Map<string, Millis>;
  /** The latest time after which a majority of the leader's voters has replied. */
  confirmedAt: Millis;
  /** The reads that have reached the leader. */
  reads: Map<string, { arrivedAt: Millis; mayUseLease: boolean }>;
}

const never: Millis = Number.NEGATIVE_INFINITY;

export class ReadObserver {
  readonly #run: RunContext;
  readonly #terms = new Map<Term, TermRecord>();

  constructor(run: RunContext) {
    this.#run = run;
  }

  /** Call this when a message leaves the node with this key. */
  onSent(from: string, message: Message): void {
    if ('term' in message && message.kind.endsWith('Reply'))
      this.#recordOf(message.term).repliedAt.set(from, this.#run.time.now);
  }

  onReceived(state: State, from: Address, message: Message): void {
    if (state.role.kind !== 'leader' || message.kind !== 'Request' || !('mode' in message.ask)) return;
    const { reads } = this.#recordOf(state.currentTerm);
    const name = nameOf(from, message.id);
    if (message.ask.mode !== 'stale' && !reads.has(name))
      reads.set(name, { arrivedAt: this.#run.time.now, mayUseLease: message.ask.mode === 'default' });
  }

  /** Counts the replies of these voters. Call this also for the voters that a leader has just replaced. */
  countReplies({ me, folder, currentTerm }: State, { voters, folders }: Members): void {
    const record = this.#recordOf(currentTerm);
    const times = voters
      .map((voter) => keyOf(voter, folders?.[voter]))
      .map((key) => (key === keyOf(me, folder) ? this.#run.time.now : (record.repliedAt.get(key) ?? never)))
      .sort((a, b) => b - a);
    record.confirmedAt = Math.max(record.confirmedAt, times[Math.floor(times.length / 2)] ?? never);
  }

  /** Returns a world that checks the replies of a leader. */
  observe(state: State, world: World<Raft>): World<Raft> {
    if (state.role.kind !== 'leader') return world;
    return withChanges(world, {
      send: (to, message) => {
        if (message.kind === 'Reply' && message.answer.kind === 'read') this.#check(state, nameOf(to, message.id));
        world.send(to, message);
      },
    });
  }

  #check(state: State, name: string): void {
    const record = this.#recordOf(state.currentTerm);
    const read = record.reads.get(name);
    if (!read) return;
    const { members } = membersAt(state);
    this.countReplies(state, members);
    const lease = read.mayUseLease ? electionTimeout.min * (state.clusterTimeoutFactor ?? 1) : 0;
    if (record.confirmedAt < read.arrivedAt - lease)
      this.#run.fail('read-without-majority', `${state.me}: ${name} voters=${members.voters}`);
  }

  #recordOf(term: Term): TermRecord {
    const record = this.#terms.get(term) ?? { repliedAt: new Map(), confirmedAt: never, reads: new Map() };
    this.#terms.set(term, record);
    return record;
  }
}

const nameOf = (client: Address, { session, seq }: RequestId): string => `${client} session=${session} seq=${seq}`;
