/**
 * Converts a history into plain reads and writes for the causal and session checkers, and finds the write that each read saw.
 * This is only possible if each value that was read has only one possible source ("differentiated" in Bouajjani et al.).
 *
 * A write with unknown outcome is included if a read saw it. Such a write comes after the earlier operations of its process but
 * not before the later ones, so it forms a chain of its own.
 */
import { formatValue } from '../display/format-value.ts';
import { type History, type Operation, output } from '../history.ts';
import { type Identity, identity } from '../identity.ts';
import type { Access, Model } from '../models/model.ts';
import { wholeHistory } from '../search/part.ts';
import { texts } from '../texts/texts.ts';
import { notApplicable, type Unknown } from '../verdict.ts';

/** The number of an access: its position in `steps`. */
export type Id = number;

/** The value of `saw` for a read of the initial value. */
export const initialWrite = -1;
/** The value of `saw` for a write, and for a read of a value that no write wrote. */
export const nowhere = -2;

export interface Step {
  /** The position of the operation in the history. */
  readonly index: number;
  readonly kind: Access['kind'];
  readonly key: string;
  /** The chain and the position in it, from 0. A chain is a process, or a single write with unknown outcome. */
  readonly chain: number;
  readonly position: number;
  /** The previous access of the same process, or -1 if there is none. */
  readonly before: Id;
  /** For a read: the write that it saw, `initialWrite` for the initial value, or `nowhere` if no write wrote the value. */
  readonly saw: Id;
}

export interface Accesses {
  readonly steps: readonly Step[];
  /** The accesses of each chain, in order. */
  readonly chains: readonly (readonly Id[])[];
  /** The number of chains that are processes. The others are single writes. */
  readonly processes: number;
  /** The writes and the reads of each key in each chain, in order. */
  readonly writes: ByKeyAndChain;
  readonly reads: ByKeyAndChain;
}

type ByKeyAndChain = ReadonlyMap<string, ReadonlyMap<number, readonly Id[]>>;

export function toAccesses<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
): Accesses | Unknown {
  const historyAccesses = inOrderOfCalls(history, model);
  if (typeof historyAccesses === 'string') return notApplicable(historyAccesses);
  const sources = sourcesOf(historyAccesses, identity(model.initial));
  if (typeof sources === 'string') return notApplicable(sources);
  return numberAccesses(historyAccesses, sources);
}

interface HistoryAccess {
  index: number;
  process: number | string;
  kind: Access['kind'];
  key: string;
  value: Identity;
  isCertain: boolean;
}

/**
 * Returns all accesses that happened or may have happened, or an error message if an operation is not a plain read or
 * write.
 */
function inOrderOfCalls<State, Input, Output>(
  history: History<Input, Output>,
  model: Model<State, Input, Output>,
): HistoryAccess[] | string {
  const { required, optional } = wholeHistory(history, model);
  const historyAccesses: HistoryAccess[] = [];
  for (const index of [...required, ...optional]) {
    const operation = history[index] as Operation<Input, Output>;
    const access = model.access?.(operation.input, output(operation));
    if (access === undefined) return texts.notPlain(index, formatValue(operation.input), model.name);
    const isCertain = operation.completion.kind === 'ok';
    if (access.kind === 'read' && !isCertain) continue;
    const { kind, key, value } = access;
    historyAccesses.push({ index, process: operation.process, kind, key, value: identity(value), isCertain });
  }
  const callOf = ({ index }: HistoryAccess): number => (history[index] as Operation<Input, Output>).call;
  return historyAccesses.sort((a, b) => callOf(a) - callOf(b) || a.index - b.index);
}

type Source = HistoryAccess | 'initially';
type Sources = Map<string, Map<Identity, Source>>;

/**
 * Returns, for each key, where each value that was read came from: a write or the initial value. Returns an error message if a
 * value has two possible sources.
 */
function sourcesOf(historyAccesses: readonly HistoryAccess[], initial: Identity): Sources | string {
  const sources: Sources = new Map();
  const wasRead = new Map<string, Set<Identity>>();
  for (const { kind, key, value } of historyAccesses) {
    if (!sources.has(key)) sources.set(key, new Map([[initial, 'initially']]));
    if (!wasRead.has(key)) wasRead.set(key, new Set());
    if (kind === 'read') wasRead.get(key)?.add(value);
  }
  for (const access of historyAccesses) {
    const { kind, key, value } = access;
    if (kind === 'read' || wasRead.get(key)?.has(value) !== true) continue;
    const other = sources.get(key)?.get(value);
    if (other !== undefined) return formatDuplicateValue(access, other);
    sources.get(key)?.set(value, access);
  }
  return sources;
}

function formatDuplicateValue(access: HistoryAccess, other: Source): string {
  return other === 'initially' ? texts.writesInitialValue(access.index) : texts.writtenTwice(access.index, other.index);
}

function numberAccesses(historyAccesses: readonly HistoryAccess[], sources: Sources): Accesses {
  const seen = new Set<Source | undefined>();
  for (const { kind, key, value } of historyAccesses) if (kind === 'read') seen.add(sources.get(key)?.get(value));
  const usedAccesses = historyAccesses.filter((access) => access.isCertain || seen.has(access));
  const idOf = new Map<HistoryAccess, Id>(usedAccesses.map((access, id) => [access, id]));

  const chainOf = new Map<number | string, number>();
  for (const { process } of usedAccesses) if (!chainOf.has(process)) chainOf.set(process, chainOf.size);
  const processes = chainOf.size;
  const chains: Id[][] = Array.from({ length: processes }, () => []);
  const steps = usedAccesses.map((access, id): Step => {
    const process = chainOf.get(access.process) as number;
    const before = chains[process]?.at(-1) ?? -1;
    const chain = access.isCertain ? process : chains.push([]) - 1;
    const position = (chains[chain]?.push(id) as number) - 1;
    const { index, kind, key } = access;
    return {
      index,
      kind,
      key,
      chain,
      position,
      before,
      saw: kind === 'read' ? findSource(access, sources, idOf) : nowhere,
    };
  });
  return {
    steps,
    chains,
    processes,
    writes: groupByKeyAndChain(steps, 'write'),
    reads: groupByKeyAndChain(steps, 'read'),
  };
}

function findSource(read: HistoryAccess, sources: Sources, idOf: ReadonlyMap<HistoryAccess, Id>): Id {
  const source = sources.get(read.key)?.get(read.value);
  if (source === undefined) return nowhere;
  return source === 'initially' ? initialWrite : (idOf.get(source) as Id);
}

function groupByKeyAndChain(steps: readonly Step[], expected: Access['kind']): ByKeyAndChain {
  const byKey = new Map<string, Map<number, Id[]>>();
  for (const [id, { kind, key, chain }] of steps.entries()) {
    if (kind !== expected) continue;
    let chainsOfKey = byKey.get(key);
    if (chainsOfKey === undefined) byKey.set(key, (chainsOfKey = new Map()));
    const inChain = chainsOfKey.get(chain);
    if (inChain === undefined) chainsOfKey.set(chain, [id]);
    else inChain.push(id);
  }
  return byKey;
}
