/** Applies the effects of a handler that ran in the sandbox (saves, messages, timers) to the `World` of the test suite. */
import type { World } from '@weekend/protocol';
import { isRecord } from '@weekend/protocol/json';
import { ProtocolViolation } from '../wire/shared-data.ts';
import { type Effects, maxEffects } from '../wire/wire-messages.ts';

type AnyWorld = World<never>;

const maxNameLength = 1_000;
const maxDepth = 100;

export function applyEffects({ saves, sends, timers }: Effects, world: AnyWorld | undefined): void {
  if (saves.length + sends.length + timers.length === 0) return;
  if (!world) throw new ProtocolViolation('it requested an effect in a function without `world`');
  if (saves.length + sends.length + timers.length > maxEffects)
    throw new ProtocolViolation('it requested too many effects');
  for (const save of saves) world.save(parseChanges(save) as never);
  for (const send of sends) {
    const { to, message } = parseSend(send);
    world.send(to, message as never);
  }
  for (const change of timers) setOrClear(change, world);
}

function parseSend(send: unknown): { to: string; message: object } {
  const [to, message] = listOf(send, 2, 2);
  if (!isRecord(message) || !isName(to)) throw new ProtocolViolation('it sent an invalid message to a node');
  checkDepth(message, 0);
  return { to, message };
}

function setOrClear(change: unknown, world: AnyWorld): void {
  const [timer, min, max] = listOf(change, 1, 3);
  if (!isName(timer)) throw new ProtocolViolation('it set a timer without a name');
  if (min === undefined) world.clearTimer(timer as never);
  else if (typeof min === 'number' && typeof max === 'number') world.setTimer(timer as never, min, max);
  else throw new ProtocolViolation('it set a timer without a duration');
}

/** Returns a random number below `options`. The `World` of the test suite chooses it, so the run can be repeated. */
export function randomChoice(options: number, world: AnyWorld | undefined): number {
  if (!world || options < 1 || options > maxEffects)
    throw new ProtocolViolation('it requested a random choice that is not possible');
  return world.choose(Array.from({ length: options }, (_, i) => i));
}

function parseChanges(save: unknown): object {
  const fields: Record<string, unknown> = {};
  for (const field of listOf(save, 0, maxNameLength)) {
    const [name, value] = listOf(field, 1, 2);
    if (!isName(name)) throw new ProtocolViolation('it saved a field without a name');
    checkDepth(value, 0);
    Object.defineProperty(fields, name, { value, writable: true, enumerable: true, configurable: true });
  }
  return fields;
}

function listOf(value: unknown, minLength: number, maxLength: number): readonly unknown[] {
  if (Array.isArray(value) && value.length >= minLength && value.length <= maxLength) return value;
  throw new ProtocolViolation('it requested an invalid effect');
}

const isName = (value: unknown): value is string => typeof value === 'string' && value.length <= maxNameLength;

/** Rejects data that is nested so deeply that copying it would overflow the stack. */
function checkDepth(value: unknown, depth: number): void {
  if (typeof value !== 'object' || value === null) return;
  if (depth > maxDepth) throw new ProtocolViolation('it sent or saved data that is nested too deeply');
  for (const part of Object.values(value)) checkDepth(part, depth + 1);
}
