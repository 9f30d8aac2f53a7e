/** Passes a handler's calls of `world` to the `World` of the test suite, which alone decides about their arguments. */
import type { World } from '@weekend/protocol';
import { maxDepth, maxEffects } from '@weekend/runner/isolation/sandbox-limits';
import { ProtocolViolation } from '../wire/shared-data.ts';
import { type Effects, undefinedMark, type WorldMethod, worldMethods } from '../wire/wire-messages.ts';

type AnyWorld = World<never>;

export function applyEffects(effects: Effects, world: AnyWorld | undefined): void {
  if (effects.length > maxEffects) throw new ProtocolViolation('it requested too many effects');
  for (const effect of effects) {
    if (!Array.isArray(effect)) throw new ProtocolViolation('it requested an invalid effect');
    const [method, ...args] = restoreUndefined(effect, -1) as unknown[];
    Reflect.apply(methodOf(world, method), world, args);
  }
}

export function methodOf(world: AnyWorld | undefined, name: unknown): (...args: never[]) => unknown {
  if (!world) throw new ProtocolViolation('it requested an effect in a function without `world`');
  if (!worldMethods.includes(name as WorldMethod)) throw new ProtocolViolation('it requested an invalid effect');
  return world[name as WorldMethod];
}

/** Returns a random number below `options`. The `World` of the test suite chooses it, so the run can be repeated. */
export function randomChoice(options: number, world: AnyWorld | undefined): number {
  if (!world || options < 1 || options > maxEffects)
    throw new ProtocolViolation('it requested a random choice that is not possible');
  return world.choose(Array.from({ length: options }, (_, i) => i));
}

/** Also rejects data that is nested so deeply that copying it would overflow the stack. */
function restoreUndefined(value: unknown, depth: number): unknown {
  if (typeof value !== 'object' || value === null) return value === undefinedMark ? undefined : value;
  if (depth > maxDepth) throw new ProtocolViolation('it sent or saved data that is nested too deeply');
  const parts = value as Record<string, unknown>;
  for (const key of Array.isArray(value) ? value.keys() : Object.keys(value))
    if (restoreUndefined(parts[key], depth + 1) === undefined) parts[key] = undefined;
  return value;
}
