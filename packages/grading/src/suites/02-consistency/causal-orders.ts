/** Checks every order in which the updates of three replicas can arrive: late, repeated or never. */
import {
  type Causal,
  type CausalState,
  type Consistency,
  causalNode,
  formatCausal,
  type Key,
} from '@weekend/consistency';
import type { Injection } from '@weekend/explorer';
import { type Address, copyPlainData, type Protocol, runHandler, Turn } from '@weekend/protocol';
import type { CheckFailed } from '../../check.ts';
import { type ExploredRule, everyOrder, searchOnly } from '../../exhaustive.ts';
import { formatEvents } from '../../failures/format-events.ts';
import { runStageCode } from '../../stage-errors.ts';
import type { RuleViolation } from '../../suite.ts';
import { failure } from './check.ts';
import { type Handler, three, written } from './scenarios.ts';
import { singleRequestReplica } from './single-request-replica.ts';
import { en } from './texts/en.ts';

/**
 * Explores two situations: one write at n1 and two at n2, which may depend on the first; and two writes to one key, with an update
 * that arrives twice.
 */
export const everyCausalOrder = (stage: Consistency, needed: readonly Handler[]): RuleViolation | undefined =>
  search(stage, needed, [write('c1', 'n1', 'a'), write('c2', 'n2', 'b'), write('c3', 'n2', 'c')], 0) ??
  search(stage, needed, [write('c1', 'n1', 'a'), write('c2', 'n2', 'c')], 1);

function search(
  stage: Consistency,
  needed: readonly Handler[],
  writes: readonly Write[],
  duplications: number,
): RuleViolation | undefined {
  const node = causalNode(written(stage, needed));
  const clients = writes.map(({ from }) => from);
  const values = writes.map(({ message }) => message.value);
  return everyOrder<Causal, Past>(
    {
      budget: searchOnly,
      nodes: Object.fromEntries(three.map((name) => [name, singleRequestReplica(node, clients)])),
      // Limits the copies of messages. A stage may keep every copy, so there could be infinitely many states.
      network: { kind: 'bag', duplications },
      irrelevantMessages: 'kept',
      injections: writes,
      past: { causes: {}, shown: {}, came: {}, end: null },
      invariants: [causality(node), convergence(values)],
    },
    (trace) => formatEvents(trace, formatCausal, { lines: 19 }),
  );
}

type Write = Injection<Causal> & { message: { value: string } };

const keyOf: Readonly<Record<string, Key>> = { a: 'x', b: 'y', c: 'x' };
const keys = ['x', 'y'];

const write = (from: Address, to: Address, value: string): Write => ({
  from,
  to,
  message: { kind: 'Put', id: 1, key: keyOf[value] as Key, value, after: {} },
});

interface Past {
  /** For each value, the values that its writer had already seen when it wrote this value. */
  causes: Record<string, string[]>;
  /** The data of each replica after its last event. */
  shown: Record<Address, Shown>;
  /** The values that each replica has received or written so far. */
  came: Record<Address, string[]>;
  /** The data of the first replica that has received everything. */
  end: { node: Address; shown: Shown } | null;
}

type Shown = Record<Key, string | null>;

/**
 * Checks that a replica shows no write without the writes that its writer had seen before. Does not detect a missing write if the
 * writer had already overwritten its value.
 */
const causality = (node: Protocol<Causal>): ExploredRule<Causal, Past> => ({
  name: en.milestones['causal-delivery'].rule,
  check({ node: me, call, state }, past) {
    if (!state) return undefined;
    const before = past.shown[me] ?? {};
    const came = (past.came[me] ??= []);
    if (call?.kind === 'message' && call.message.kind === 'Put' && call.message.value !== null) {
      past.causes[call.message.value] = withCauses(before, past);
      add(came, call.message.value);
    }
    if (call?.kind === 'message' && call.message.kind === 'Update') add(came, call.message.version?.value);
    const shown = shownBy(node, state);
    past.shown[me] = shown;
    return findOlderValue(me, before, shown, past) ?? findMissingCause(me, shown, past);
  },
});

function findOlderValue(node: Address, before: Shown, shown: Shown, { causes }: Past): CheckFailed | undefined {
  for (const key of keys) {
    const was = before[key];
    const is = shown[key];
    if (was && is !== undefined && is !== was && (is === null || causes[was]?.includes(is)))
      return failure('older-value-returned', { node, key, before: JSON.stringify(was), after: JSON.stringify(is) });
  }
  return undefined;
}

function findMissingCause(node: Address, shown: Shown, { causes }: Past): CheckFailed | undefined {
  for (const effect of Object.values(shown))
    for (const cause of causes[effect ?? ''] ?? []) {
      const key = keyOf[cause] as Key;
      const is = shown[key];
      if (is === null || (is !== undefined && causes[cause]?.includes(is)))
        return failure('effect-before-cause', { node, effect: `${effect}`, key, cause, found: JSON.stringify(is) });
    }
  return undefined;
}

/** Checks only replicas that have received everything. Uses the values that `causality` has just read. */
const convergence = (values: readonly string[]): ExploredRule<Causal, Past> => ({
  name: en.milestones['gossip-converges'].rule,
  check({ node: me, state }, past) {
    if (!state || !values.every((value) => past.came[me]?.includes(value))) return undefined;
    const shown = { ...past.shown[me] };
    past.end ??= { node: me, shown };
    for (const key of keys) {
      const is = shown[key] ?? null;
      const newer = values.find((value) => keyOf[value] === key && (is === null || past.causes[value]?.includes(is)));
      const value = JSON.stringify(is);
      if (newer !== undefined) return failure('newer-value-missing', { node: me, key, found: value, expected: newer });
      const { node: other, shown: otherShown } = past.end;
      const otherValue = JSON.stringify(otherShown[key] ?? null);
      if (value !== otherValue) return failure('copies-differ', { key, node: me, value, other, otherValue });
    }
    return undefined;
  },
});

function withCauses(shown: Shown, { causes }: Past): string[] {
  const known: string[] = [];
  for (const value of Object.values(shown))
    if (value !== null) for (const each of [value, ...(causes[value] ?? [])]) add(known, each);
  return known;
}

/** Keeps the list sorted, so that equal sets are equal lists. */
function add(known: string[], value: string | null | undefined): void {
  if (typeof value !== 'string' || known.includes(value)) return;
  known.push(value);
  known.sort();
}

/** Returns the values that a new client would read now. */
function shownBy(node: Protocol<Causal>, state: CausalState): Shown {
  const shown: Shown = {};
  for (const key of keys) {
    const turn = new Turn<Causal>(0, () => 0);
    const call = { kind: 'message', from: 'new client', message: { kind: 'Get', id: 1, key, after: {} } } as const;
    runStageCode(() => runHandler(node, copyPlainData(state), call, turn));
    const [reply] = turn.sends.map(({ message }) => message);
    if (reply?.kind === 'Reply' && (reply.value === null || typeof reply.value === 'string')) shown[key] = reply.value;
  }
  return shown;
}
