/**
 * Runs a follower and its state machine. A simulated leader commits entries one by one, and stale reads show the
 * result, so a scenario can choose the index of every entry.
 */

import { checkHandlers, type Trace } from '@weekend/protocol';
import type {
  Answer,
  Command,
  Index,
  KeyValue,
  MissingFeatures,
  Raft,
  Read,
  RequestId,
  Term,
  Write,
} from '@weekend/raft';
import { lastTerm, logAfter } from '@weekend/raft';
import { ignoreUnwrittenHandlers } from '../../ignore-unwritten.ts';
import { type RandomScenario, runScenarios } from '../../scenario.ts';
import type { RuleViolation } from '../../suite.ts';
import type { TestNode } from '../../test-node.ts';
import { ofKind } from '../raft/messages.ts';
import { formatValue } from '../raft/well-formed.ts';
import { check } from './check.ts';
import { formatId, formatReply, formatRequest, get, list, noSession } from './client-requests.ts';
import { formatClientHistory } from './format-history.ts';
import { avoidedFeatures, inspectEvery, type Needs, storeNode } from './node.ts';
import { followerLines, withLines } from './plain-events.ts';

export type FollowerScenario = (follower: Follower) => void;

/** A scenario with so much data that it would take too long to run every handler twice. */
export interface LargeScenario {
  large: FollowerScenario;
}

type FollowerResult = Extract<Answer, { kind: 'read' }>;

/** Runs these scenarios in order and returns the first failure. */
export function runFollowerScenarios(
  stage: KeyValue,
  needs: Needs,
  acts: readonly (FollowerScenario | LargeScenario | RandomScenario<Follower>)[],
): RuleViolation | undefined {
  const avoided = avoidedFeatures(stage, needs);
  const node = storeNode(ignoreUnwrittenHandlers(stage, needs.handlers));
  const checked = checkHandlers(node);
  let randomScenarios = 0;
  for (const each of acts) {
    const isLarge = 'large' in each;
    const isInspected = 'seed' in each ? randomScenarios++ % inspectEvery === 0 : !isLarge;
    const broken = runScenarios<Raft, Follower>(formatClientHistory, [isLarge ? each.large : each], (scenario) => {
      const protocol = isInspected ? checked : node;
      return new Follower(
        scenario.actor(protocol, { me: 'n1', peers: ['n2', 'n3'], disk: { currentTerm: 1 } }),
        avoided,
      );
    });
    const trace = broken?.trace as Trace<Raft>;
    if (broken) return withLines(broken, trace, (about) => followerLines(trace, about));
  }
  return undefined;
}

export class Follower {
  readonly node: TestNode<Raft>;
  /** The features that the stage leaves out. */
  readonly avoided: MissingFeatures;
  /** The term of the next entries. */
  term: Term = 1;
  #logLength = 0;
  #asked = 0;

  constructor(node: TestNode<Raft>, avoided: MissingFeatures) {
    this.avoided = avoided;
    this.node = node;
  }

  /** Commits the next entry. Returns its index. */
  applies(write: Write, id: RequestId = noSession): Index {
    return this.#commits({ kind: 'write', id, write });
  }

  /** Commits many entries at once. Returns the index of the last one. */
  appliesAll(writes: readonly Write[], idOf: (position: number) => RequestId = () => noSession): Index {
    return this.#commits(...writes.map((write, i): Command => ({ kind: 'write', id: idOf(i), write })));
  }

  /** Commits an entry without a command, as a new leader writes it. */
  appliesNothing(): Index {
    return this.#commits({ kind: 'no-op' });
  }

  /** Compacts the log up to this index, as a snapshot does. Entries after the end of the log count as applied no-ops. */
  compactsTo(lastIndex: Index): void {
    const createLog = () => logAfter({ terms: [{ term: 1, lastIndex }] }, []);
    Object.assign(this.node.state, { log: createLog(), commitIndex: lastIndex, lastApplied: lastIndex });
    this.node.disk.log = createLog();
    this.#logLength = lastIndex;
  }

  /** Commits one entry with a transaction that writes this value to all these keys. */
  appliesTransaction(keys: readonly string[], value: string): Index {
    const operations = keys.map((key) => ({ verb: 'set' as const, key, value, flags: 0, index: 0, session: '' }));
    return this.#commits({ kind: 'no-op', lock: { at: 0, id: noSession, ask: { kind: 'transaction', operations } } });
  }

  gets(key: string): FollowerResult {
    return this.#reads(get(key, 'stale'));
  }

  lists(prefix: string): FollowerResult {
    return this.#reads(list(prefix, 'stale'));
  }

  #commits(...commands: Command[]): Index {
    const prevLogIndex = this.#logLength;
    const [{ term }, prevLogTerm] = [this, lastTerm(this.node.state.log)];
    const entries = commands.map((command) => ({ term, command }));
    const leaderCommit = prevLogIndex + entries.length;
    this.#logLength = leaderCommit;
    const message = { kind: 'AppendEntries', term, leaderId: 'n2', prevLogIndex, prevLogTerm, entries } as const;
    this.node.hears('n2', { ...message, leaderCommit });
    return leaderCommit;
  }

  #reads(ask: Read): FollowerResult {
    const id = { session: null, seq: ++this.#asked };
    this.node.hears('c1', { kind: 'Request', id, ask });
    const replies = ofKind('Reply', this.node.sent).filter(({ to }) => to === 'c1');
    const asked = { node: 'n1', request: formatRequest(ask) };
    const [reply] = replies;
    const other = this.node.sent.findLast(({ to }) => to === 'c1');
    if (!reply && other) check(false, 'not-a-reply', { ...asked, sent: formatValue(other.message) });
    check(reply !== undefined, 'no-reply', { ...asked, ms: 0 });
    check(replies.length === 1, 'several-replies', { ...asked, replies: replies.length });
    const { id: repliedTo, answer } = reply.message;
    const isOwnId = repliedTo?.session === null && repliedTo.seq === id.seq;
    check(isOwnId, 'wrong-request-id', { ...asked, found: formatId(repliedTo), expected: formatId(id) });
    const isRead = answer?.kind === 'read' && Array.isArray(answer.pairs);
    check(isRead, 'wrong-reply', { ...asked, reply: formatReply(answer), expected: 'read' });
    return answer;
  }
}
