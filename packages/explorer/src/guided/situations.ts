/**
 * Counts how often the runs reach each situation. A situation is how one field of the state compares between the nodes, such as
 * "two nodes have accepted different values, and the third has none". It also says which fields of `past` have changed.
 */

import { isEqual } from '@weekend/protocol/internal/fast-checks';
import type { Random } from '@weekend/simulator';
import { cached } from '../store.ts';
import type { Driver } from './driver.ts';

type Fields = Record<string, unknown>;

interface Situation {
  /** Grows when a run reaches the situation, and faster when a run continues from it. */
  uses: number;
  /** The seed of each wave of the shortest run to the situation. */
  seeds: readonly number[];
}

const usesPerContinuation = 4;
const candidatesPerPick = 8;

export class Situations {
  readonly #all: Situation[] = [];
  readonly #byHash = new Map<number, Situation>();

  get isEmpty(): boolean {
    return this.#all.length === 0;
  }

  /** Records the current situations of a run. `seeds`: its waves so far. */
  record(driver: Driver, seeds: readonly number[]): void {
    for (const hash of hashSituations(driver)) {
      const situation = cached(this.#byHash, hash, () => ({ uses: 0, seeds }));
      if (situation.uses === 0) this.#all.push(situation);
      situation.uses++;
      if (seeds.length <= situation.seeds.length) situation.seeds = seeds;
    }
  }

  /** Returns the seeds that lead to the least used of a few random situations. */
  pickRare(random: Random): readonly number[] {
    const candidates = Array.from({ length: candidatesPerPick }, () => random.pick(this.#all));
    const rarest = candidates.reduce((best, each) => (each.uses < best.uses ? each : best));
    rarest.uses += usesPerContinuation;
    return rarest.seeds;
  }
}

/** Returns one hash for each field of the state. */
function hashSituations({ model, sim, readPast }: Driver): number[] {
  const states = sim.nodes.map((node) => (sim.state(node) ?? {}) as Fields);
  const initialPast = (model.past ?? {}) as Fields;
  let pastHash = 0;
  for (const [key, fact] of Object.entries(readPast()))
    pastHash = mix(pastHash, Number(isEqual(fact, initialPast[key])));
  const fields = Object.keys(Object.assign({}, ...states));
  return fields.map((field, position) => {
    let hash = mix(pastHash, position);
    // A sum does not depend on the order of the nodes, so swapping two nodes gives the same situation.
    for (const a of states) for (const b of states) hash = (hash + scramble(compare(a[field], b[field]))) | 0;
    return hash;
  });
}

const relation = { equal: 0, less: 1, greater: 2, different: 3 };

/** Returns a hash of which value is larger, longer or missing. The values themselves would make each new round a new situation. */
function compare(a: unknown, b: unknown): number {
  if (a === b) return relation.equal;
  if (typeof a === 'number' && typeof b === 'number') return a < b ? relation.less : relation.greater;
  if (!a) return b ? relation.less : relation.equal;
  if (!b) return relation.greater;
  if (typeof a !== 'object' || typeof b !== 'object') return relation.different;
  if (Array.isArray(a) && Array.isArray(b)) return compareLists(a, b);
  return Object.keys(a).reduce((hash, key) => mix(hash, compare((a as Fields)[key], (b as Fields)[key])), 0);
}

/** Compares the lengths, and the first items that differ. */
function compareLists(a: readonly unknown[], b: readonly unknown[]): number {
  let items = relation.equal;
  for (let i = 0; i < a.length && items === relation.equal; i++) items = compare(a[i], b[i] ?? a[i]);
  return mix(compare(a.length, b.length), items);
}

const mix = (hash: number, value: number): number => Math.imul(hash ^ (hash >>> 13), 0x9e3779b1) ^ value;

const scramble = (value: number): number => mix(mix(value, 0), 0);
