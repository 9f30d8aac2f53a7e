/**
 * The four session guarantees (Terry et al., "Session guarantees for weakly consistent replicated data", PDIS 1994),
 * for histories of unique writes. A session is a process.
 *
 * A read *misses* a write to its key if it sees the initial value, or another write that causally precedes that one.
 * Each guarantee says which writes the reads of a session S must not miss:
 *
 * - read your writes: the earlier writes of S
 * - monotonic reads: the writes that S has already read; S must also not read a value again after it
 *   has read another value of the same key
 * - monotonic writes: if S has read a write W, the earlier writes of the session that wrote W
 * - writes follow reads: if S has read a write W, the writes that the session of W had read before W
 *
 * Calculating the causal order of n operations takes O(n c) time, where c is the number of chains. In addition, each
 * read is compared with earlier accesses to its key. A guarantee covers only one step; `causal` detects writes that are
 * missed over a longer chain. Neither detects stale reads: a session that sees no new writes violates no guarantee.
 */

import { formatOperation } from '../display/format.ts';
import type { History } from '../history.ts';
import type { Model } from '../models/model.ts';
import { texts } from '../texts/texts.ts';
import { type Budget, budgetExceeded, illegal, limitOf, notApplicable, ok, type Verdict } from '../verdict.ts';
import { type Accesses, type Id, initialWrite, nowhere, type Step, toAccesses } from './accesses.ts';
import { type Causality, causality, shortestChain } from './causality.ts';

export type SessionGuarantee = (typeof sessionGuarantees)[number];

export const sessionGuarantees = [
  'read your writes',
  'monotonic reads',
  'monotonic writes',
  'writes follow reads',
] as const;

export function session<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
  guarantee: SessionGuarantee,
  budget: Budget = {},
): Verdict {
  const limit = limitOf(budget);
  const accesses = toAccesses(history, model);
  if ('kind' in accesses) return accesses;
  const cells = accesses.steps.length * accesses.chains.length;
  if (cells * 4 > limit.bytes) return budgetExceeded('memory', 0, limit);
  if (cells > limit.steps) return budgetExceeded('steps', 0, limit);
  const order = causality(accesses);
  if ('circle' in order) return notApplicable(texts.isCyclic);
  const proof = firstProof(accesses, order, guaranteeChecks[guarantee]);
  if (proof === undefined) return ok(cells);
  return illegal(cells, () => {
    const operations = [...new Set(proof)].sort((a, b) => a - b).map((id) => (accesses.steps[id] as Step).index);
    const lines = operations.map((index) => `  ${formatOperation(history, model, index)}`);
    return { rule: guarantee, operations, words: [`${texts[guarantee]}:`, ...lines].join('\n') };
  });
}

/** The knowledge of a session at the time of a read. */
interface ReadContext {
  readonly accesses: Accesses;
  readonly order: Causality;
  readonly read: Id;
  /** For each chain: the last write that the session has read, including this read, and the read that saw it. */
  readonly lastRead: ReadonlyMap<number, { readonly write: Id; readonly read: Id }>;
}

/** Returns the accesses that prove a violation, if the read violates the guarantee. */
type GuaranteeCheck = (context: ReadContext) => Id[] | undefined;

function firstProof(accesses: Accesses, order: Causality, findProof: GuaranteeCheck): Id[] | undefined {
  const { steps, chains, processes } = accesses;
  for (const chain of chains.slice(0, processes)) {
    const lastRead = new Map<number, { write: Id; read: Id }>();
    for (const read of chain) {
      const { kind, saw } = steps[read] as Step;
      if (kind === 'write' || saw === nowhere) continue;
      if (saw >= 0) noteRead(lastRead, steps, saw, read);
      const proof = findProof({ accesses, order, read, lastRead });
      if (proof !== undefined) return withSources(accesses, [...proof, read]);
    }
  }
  return undefined;
}

/**
 * Adds the writes that the reads in the proof saw. If the last read saw an older write than the missed one, also adds
 * the causal chain between these two writes.
 */
function withSources({ steps }: Accesses, proof: readonly Id[]): Id[] {
  const [missedWrite, read] = [proof[0] as Id, proof.at(-1) as Id];
  const { saw } = steps[read] as Step;
  const isOlder = saw >= 0 && (steps[missedWrite] as Step).kind === 'write';
  const sources = proof.map((id) => (steps[id] as Step).saw).filter((id) => id >= 0);
  return [...proof, ...sources, ...(isOlder ? shortestChain(steps, new Map(), saw, missedWrite) : [])];
}

function noteRead(lastRead: Map<number, { write: Id; read: Id }>, steps: readonly Step[], write: Id, read: Id): void {
  const { chain, position } = steps[write] as Step;
  const last = lastRead.get(chain)?.write;
  if (last === undefined || (steps[last] as Step).position < position) lastRead.set(chain, { write, read });
}

const guaranteeChecks: Record<SessionGuarantee, GuaranteeCheck> = {
  'read your writes'(context) {
    const { key, chain, position } = stepOf(context, context.read);
    const missedWrite = accessesBefore(context, 'writes', key, chain, position).find((write) =>
      missesWrite(context, write),
    );
    return missedWrite === undefined ? undefined : [missedWrite];
  },

  'monotonic reads'(context) {
    const { key, chain, position, saw } = stepOf(context, context.read);
    let same: Id | undefined;
    for (const before of accessesBefore(context, 'reads', key, chain, position)) {
      const seen = stepOf(context, before).saw;
      if (seen === nowhere) continue;
      if (seen >= 0 && missesWrite(context, seen)) return [seen, before];
      if (seen === saw) same ??= before;
      else if (same !== undefined) return [same, before];
    }
    return undefined;
  },

  'monotonic writes'(context) {
    const { key } = stepOf(context, context.read);
    for (const { write, read } of context.lastRead.values()) {
      const [chain, position] = sessionBefore(context, write);
      const missedWrite = accessesBefore(context, 'writes', key, chain, position).find((earlier) =>
        missesWrite(context, earlier),
      );
      if (missedWrite !== undefined) return [missedWrite, write, read];
    }
    return undefined;
  },

  'writes follow reads'(context) {
    const { key } = stepOf(context, context.read);
    for (const { write, read } of context.lastRead.values()) {
      const [chain, position] = sessionBefore(context, write);
      for (const before of accessesBefore(context, 'reads', key, chain, position)) {
        const seen = stepOf(context, before).saw;
        if (seen >= 0 && missesWrite(context, seen)) return [seen, before, write, read];
      }
    }
    return undefined;
  },
};

function missesWrite({ accesses, order, read }: ReadContext, write: Id): boolean {
  const { saw } = accesses.steps[read] as Step;
  return saw === initialWrite || (saw !== write && order.isBefore(saw, write));
}

/** Returns the accesses of a chain to `key` before `position`. */
function accessesBefore(
  { accesses }: ReadContext,
  kind: 'reads' | 'writes',
  key: string,
  chain: number,
  position: number,
): Id[] {
  const all = accesses[kind].get(key)?.get(chain) ?? [];
  return all.filter((id) => (accesses.steps[id] as Step).position < position);
}

/**
 * Returns the session that made `write`, and the position of `write` in this session. A write with unknown outcome
 * comes after the earlier operations of its process.
 */
function sessionBefore(context: ReadContext, write: Id): [chain: number, position: number] {
  const { chain, position, before } = stepOf(context, write);
  if (chain < context.accesses.processes || before < 0) return [chain, position];
  const last = stepOf(context, before);
  return [last.chain, last.position + 1];
}

const stepOf = ({ accesses }: ReadContext, id: Id): Step => accesses.steps[id] as Step;
