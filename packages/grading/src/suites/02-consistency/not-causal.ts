/** Finds the operations that show why a history is not causal. Each write of the history has its own value. */
import type { History, Operation } from '@weekend/consistency';

/** The numbers are the lines of the report. In `chain`, each operation is a cause of the next one. */
export type NotCausal =
  | { why: 'circle'; chain: number[] }
  | { why: 'overwritten'; chain: number[]; source: number; write: number; read: number }
  | { why: 'null'; chain: number[]; write: number; read: number }
  | { why: 'never-written'; read: number }
  | { why: 'reads'; reads: number[] };

const isWrite = ({ input }: Operation): boolean => input.kind === 'write';
const carried = ({ input, completion }: Operation): unknown =>
  input.kind === 'write' ? input.value : completion.kind === 'ok' && completion.output;
const isReadBy = (a: Operation, b: Operation): boolean => isWrite(a) && !isWrite(b) && carried(a) === carried(b);
const isCause = (a: Operation, b: Operation): boolean => isReadBy(a, b) || (a.process === b.process && a.call < b.call);

export function whyNotCausal(history: History, isCausal: (part: History) => boolean): NotCausal {
  const all = history.toSorted((a, b) => a.call - b.call);
  const line = (each: Operation): number => all.indexOf(each) + 1;
  const shortestChain = (from: Operation, to: Operation): number[] | undefined => {
    const chains = new Map([[from, [line(from)]]]);
    for (const [last, chain] of chains) {
      if (isCause(last, to)) return [...chain, line(to)];
      for (const next of all) if (isCause(last, next) && !chains.has(next)) chains.set(next, [...chain, line(next)]);
    }
    return undefined;
  };
  const circle = all.map((each) => shortestChain(each, each)).find(Boolean);
  if (circle) return { why: 'circle', chain: circle };
  const reads = all.filter((each) => !isWrite(each));
  const explain = (read: Operation): NotCausal[] => {
    const source = all.find((each) => isReadBy(each, read));
    if (!source && carried(read) !== null) return [{ why: 'never-written', read: line(read) }];
    return all.filter(isWrite).flatMap((write): NotCausal[] => {
      const [before, chain] = [source && shortestChain(source, write), shortestChain(write, read)];
      const lines = { write: line(write), read: line(read) };
      if (!chain) return [];
      if (!source) return [{ why: 'null', chain, ...lines }];
      return before
        ? [{ why: 'overwritten', chain: [...before, ...chain.slice(1)], source: line(source), ...lines }]
        : [];
    });
  };
  const [reason] = reads.flatMap(explain);
  if (reason) return reason;
  let needed = all;
  for (const read of reads) {
    const rest = needed.filter((each) => each !== read);
    if (!isCausal(rest)) needed = rest;
  }
  return { why: 'reads', reads: needed.filter((each) => !isWrite(each)).map(line) };
}
