/** The members of scripted scenarios. They run the student's stage and know each other from the start. */
import {
  formatGossip,
  type Gossip,
  gossipNode,
  type Member,
  type Membership,
  type MemberUpdate,
  type Message,
  type Status,
  type Update,
} from '@weekend/gossip';
import { type Address, checkHandlers, type Millis, type Protocol, type Sent, type Trace } from '@weekend/protocol';
import { Random } from '@weekend/simulator';
import { formatEvents } from '../../failures/format-events.ts';
import { maxEventLines } from '../../failures/shorten-trace.ts';
import { ignoreUnwrittenHandlers } from '../../ignore-unwritten.ts';
import { type RandomScenario, runScenarios, type Scenario } from '../../scenario.ts';
import type { RuleViolation } from '../../suite.ts';
import { earliestTimers, type RandomChoices, type TestNode } from '../../test-node.ts';
import { check } from './check.ts';
import { withPlainEvents } from './plain-events.ts';
import { stated } from './texts/values.ts';
import { wellFormed } from './well-formed.ts';

export type Node = TestNode<Gossip>;
export type GossipScenario = (testNodes: TestMembers) => void;

/** Returns the first mistake that these scenarios find. Only the handlers in `needed` must be written. */
export function runGossipScenarios(
  stage: Membership,
  needed: readonly (keyof Membership)[],
  scenarios: readonly (GossipScenario | RandomScenario<TestMembers>)[],
): RuleViolation | undefined {
  const protocol = checkHandlers(wellFormed(gossipNode(ignoreUnwrittenHandlers(stage, needed, ['selectUpdates']))));
  const dependsOn = ['members', 'events', ...(needed.includes('onIndirectPing') ? ['probe'] : [])];
  const format = (trace: Trace<Gossip>) =>
    formatEvents(withoutUsualSetUp(trace), formatGossip, { lines: maxEventLines, dependsOn });
  return withPlainEvents(runScenarios(format, scenarios, (scenario) => new TestMembers(scenario, protocol)));
}

/** Lets each member start with the others alive, so that the set-up line names only the members with another entry. */
const withoutUsualSetUp = (trace: Trace<Gossip>): Trace<Gossip> =>
  trace.map((event, i) => {
    if (event.kind !== 'boot' || !event.state) return event;
    const next = trace.find((each, at) => at > i && (each.kind === 'deliver' || each.kind === 'timer'));
    const members = Object.entries((next && 'setUp' in next && next.setUp?.members) || event.state.members);
    const usual = members.filter(([, { status, incarnation }]) => status === 'alive' && incarnation === 1);
    return { ...event, state: { ...event.state, members: Object.fromEntries(usual) } };
  });

class TestMembers {
  readonly #scene: Scenario<Gossip>;
  readonly #protocol: Protocol<Gossip>;

  constructor(scenario: Scenario<Gossip>, protocol: Protocol<Gossip>) {
    this.#scene = scenario;
    this.#protocol = protocol;
  }

  /** Returns a member that considers the others alive. The first name is its own. */
  member([me, ...others]: readonly Address[], randomChoices?: RandomChoices): Node {
    if (me === undefined) throw new Error('Cannot start a member without a name');
    const node = this.#scene.actor(this.#protocol, { me, peers: [], ...(randomChoices && { randomChoices }) });
    for (const other of others) knows(node, other, 'alive', 1);
    return node;
  }
}

/** Returns random choices that depend on the seed and the name. */
export function seededChoices(seed: number, name: string): RandomChoices {
  const random = new Random(seed, name);
  return { ...earliestTimers, draw: (options) => random.below(options) };
}

/** Sets what a member knows about another one. */
export function knows(node: Node, member: Address, status: Status, incarnation: number): void {
  const suspicion = status === 'suspect' ? { accusers: ['accuser'], suspectedAt: node.now } : { accusers: [] };
  node.state.members[member] = { status, incarnation, ...suspicion };
}

export const view = (node: Node, member: Address): Member | undefined => node.state.members[member];

export const statusOf = (node: Node, member: Address): Status | 'unknown' => view(node, member)?.status ?? 'unknown';

/** Returns the values for a mistake about the status that a node lists for `target`. */
export const listing = (node: Node, target: Address) => ({ node: node.me, target, status: statusOf(node, target) });

/** Returns the status and the incarnation that a node lists for a member, as in `alive (incarnation 3)`. */
export const entryOf = (node: Node, member: Address): string => stated(view(node, member));

type Kind = Message['kind'];
type OfKind<K extends Kind> = Extract<Message, { kind: K }>;

/** Returns the messages of one kind that the node sent in its last handler call. */
export const sentOf = <K extends Kind>(node: Node, kind: K): { to: Address; message: OfKind<K> }[] =>
  node.sent.filter((sent): sent is Sent<Gossip> & { message: OfKind<K> } => sent.message.kind === kind);

/** Starts a new period. Returns the ping, which must go to a member that is not dead. */
export function probes(node: Node): { to: Address; sequence: number } {
  const lastTarget = node.state.probe?.target;
  node.fires('probe');
  const live = sentOf(node, 'ping').filter(({ to }) => ['alive', 'suspect'].includes(statusOf(node, to)));
  // One more ping may inform the last target that it is a suspect.
  const extra = live.findLastIndex(({ to }) => to === lastTarget && statusOf(node, to) === 'suspect');
  if (live.length === 2 && extra >= 0) live.splice(extra, 1);
  const ping = live.find(({ to }) => to !== node.me);
  check(ping !== undefined, 'no-ping', { node: node.me, pinged: sentOf(node, 'ping').map(({ to }) => to) });
  check(live.length === 1, 'several-pings', { node: node.me, pings: live.length });
  return { to: ping.to, sequence: ping.message.sequence };
}

/** Starts a new period and delivers the ack at once. Returns the probed member. */
export function probesWell(node: Node): Address {
  const { to, sequence } = probes(node);
  node.hears(to, { kind: 'ack', sequence });
  return to;
}

/** Lets time pass. All members reply to pings, except the silent one. `eachPeriod` is called before each probe. */
export function timePasses(node: Node, time: Millis, silent?: Address, eachPeriod: () => void = () => {}): void {
  const end = node.now + time;
  for (let firedAtOnce = 0; node.now < end;) {
    const [next] = [...node.timers].sort(([, a], [, b]) => a - b);
    if (!next || next[1] > end) break;
    firedAtOnce = next[1] > node.now ? 0 : firedAtOnce + 1;
    check(firedAtOnce < 1000, 'timer-without-delay', { node: node.me, timer: next[0] });
    if (next[0] === 'probe') eachPeriod();
    node.fires(next[0]);
    for (const { to, message } of sentOf(node, 'ping'))
      if (to !== silent) node.hears(to, { kind: 'ack', sequence: message.sequence });
  }
  node.now = Math.max(node.now, end);
}

/** Returns the updates that the node sent in its last handler call. */
export const sentUpdates = (node: Node): Update[] => node.sent.flatMap(({ message }) => message.updates ?? []);

export const hearsUpdates = (node: Node, from: Address, ...updates: Update[]): void =>
  node.hears(from, { kind: 'gossip', updates });

export const update = (kind: Status, member: Address, incarnation: number, from: Address): MemberUpdate => ({
  kind,
  member,
  incarnation,
  from,
});

/** Returns the names `n1`, `n2`, … */
export const names = (count: number): Address[] => Array.from({ length: count }, (_, i) => `n${i + 1}`);
