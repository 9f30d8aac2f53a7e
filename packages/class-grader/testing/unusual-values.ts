/** Correct solutions whose values are more than plain data. Each wraps the reference solution of its stage. */
import { readFileSync } from 'node:fs';
import { stageExportName } from '@weekend/protocol';
import { referenceFile, type Stage } from '@weekend/workshop/stages';

const wrappers: Readonly<Record<string, string>> = {
  // Instances, a Map in the state, and a WeakMap that depends on the identity of the state.
  coordinates: `
class Point {
  constructor(fields: object) { Object.assign(this, fields); }
  get copy(): Point { return new Point(this); }
}
const samples = new WeakMap<object, number[]>();
const changed: Partial<typeof reference> = {
  applyForce: (...args) => new Point(reference.applyForce(...args)) as never,
  onRoundTrip(state, ...args) {
    const own = state as typeof state & { seen?: Map<string, number>; best?: number };
    (own.seen ??= new Map()).set(args[0], args[2]);
    own.best = Infinity;
    const inner = { ...state, adjustmentSamples: samples.get(state) ?? [] };
    reference.onRoundTrip(inner, ...args);
    samples.set(state, inner.adjustmentSamples);
    state.own = new Point(inner.own) as never;
  },
};`,
  // A subclass of Array, and one array that every call fills and returns.
  'secret-sharing': `
class Bytes extends Array<number> {}
const buffer: number[] = [];
const changed: Partial<typeof reference> = {
  split: (...args) => reference.split(...args).map((share) => Bytes.from(share)),
  combine(shares) {
    buffer.splice(0, buffer.length, ...reference.combine(shares));
    return buffer;
  },
};`,
  // Instances with a private field, a function and a big integer.
  scheduling: `
class Placed {
  #label = 'placed';
  describe = () => this.#label;
  serial = 1n;
  constructor(fields: object) { Object.assign(this, fields); }
}
const changed: Partial<typeof reference> = {
  schedule: (...args) => reference.schedule(...args).map((each) => new Placed(each) as never),
};`,
};

export const stagesWithUnusualValues = Object.keys(wrappers);

export function withUnusualValues(stage: Stage): string {
  const name = stageExportName(stage.name);
  const text = readFileSync(referenceFile(stage), 'utf8').replace(`export const ${name}`, 'const reference');
  return `${text}${wrappers[stage.name]}\nexport const ${name}: typeof reference = { ...reference, ...changed };\n`;
}
