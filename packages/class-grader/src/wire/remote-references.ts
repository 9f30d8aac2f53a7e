/** The types for objects that one side shares with the other, and the checks of received descriptions. */
import { ProtocolViolation } from './shared-data.ts';
import type { ThrownError } from './wire-messages.ts';

/** An encoded value: primitives as they are, everything else as an array that begins with its kind. */
export type TransferredValue = string | number | boolean | null | readonly [kind: string, ...parts: unknown[]];

/** Describes the objects of this side, so that the other side can use them. */
export interface ExportedObjects {
  /** Returns the object's class name and the members that the other side may use. Throws if the other side may use no member. */
  describe(object: object): DescribedObject;
  error(error: Error): ThrownError;
  /** The judge's frozen objects are frozen in the sandbox too, so that a suite can detect an attempt to change them. */
  isJudge?: boolean;
}

export interface DescribedObject {
  /** The name of the class. Empty for an object without a class. */
  name: string;
  methods: readonly string[];
  fields: readonly string[];
  /** The methods that always return a promise. A call to them does not have to wait for the other side. */
  posted?: readonly string[];
}

/** Sends requests about objects of the other side. */
export interface ImportedObjects {
  call(id: number, args: readonly unknown[]): unknown;
  /** `own`: whether the function was called as a method of its object. */
  callMethod(id: number, name: string, own: boolean, args: readonly unknown[]): unknown;
  /** Like `callMethod`, but does not wait for the other side. The call is sent with the next message. */
  post(id: number, name: string, own: boolean, args: readonly unknown[]): Promise<unknown>;
  field(id: number, name: string): unknown;
  error(error: ThrownError): unknown;
  /** Reports that a local promise known to the other side has settled. `whose`: the side that assigned its id. */
  settled(whose: Owner, id: number, how: SettledPromise, value: unknown): void;
}

export type SettledPromise = 'done' | 'failed';
export type Owner = 'mine' | 'yours';

/** Thrown if the data does not fit into one message. */
export class MessageTooLarge extends Error {
  override name = 'MessageTooLarge';
}

const maxTextLength = 10_000;

/** Returns a received error. Throws a `ProtocolViolation` if its form is invalid. */
export function parseError(value: unknown): ThrownError {
  const { name, message, frames, code, handler } = (
    typeof value === 'object' && value !== null ? value : {}
  ) as Partial<ThrownError>;
  const areTexts = [name, message, ...listOf(frames)].every(
    (text) => typeof text === 'string' && text.length <= maxTextLength,
  );
  if (!areTexts || listOf(frames).length > 50) throw new ProtocolViolation('it sent an invalid error');
  return {
    name,
    message,
    frames,
    ...(typeof code === 'string' && { code }),
    ...(typeof handler === 'string' && { handler }),
  } as ThrownError;
}

export const asObject = (error: unknown): object => (error instanceof Error ? error : new Error(String(error)));

/** Returns a received object description. Throws a `ProtocolViolation` if its form is invalid. */
export function parseObject([name, methods, fields, posted]: readonly unknown[]): DescribedObject {
  const members = [...listOf(methods), ...listOf(fields), ...listOf(posted)];
  if (members.length > 300 || !members.every(isName) || !/^[\w$]{0,100}$/.test(`${name}`))
    throw new ProtocolViolation('it sent an invalid description of an object');
  return { name, methods, fields, posted } as DescribedObject;
}

const isName = (name: unknown): boolean => typeof name === 'string' && name.length <= 100;

export function listOf(value: unknown): readonly unknown[] {
  if (!Array.isArray(value))
    throw new ProtocolViolation('it sent a value that is not an array where an array is expected');
  return value;
}
