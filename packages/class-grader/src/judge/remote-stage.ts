/**
 * Makes a stage in the sandbox callable from a suite. Validates all data from the sandbox, and ends the grading if the sandbox
 * sends something that an honest one cannot send.
 */
import type { World } from '@weekend/protocol';
import { type EncodedValue, encodeNumber } from '../wire/encoded-value.ts';
import type { JsonChannel } from '../wire/json-channel.ts';
import { type ObjectChange, ProtocolViolation, SharedData } from '../wire/shared-data.ts';
import {
  type CallArgument,
  type HandlerCall,
  type HandlerResult,
  maxStateObjects,
  resetAfterObjects,
} from '../wire/wire-messages.ts';
import { applyEffects, randomChoice } from './apply-effects.ts';
import { type Folders, restoreError, restoreViolation } from './restore-error.ts';
import { validateAnswer } from './validate-answer.ts';

type AnyWorld = World<never>;
type Callable = (...args: unknown[]) => unknown;

export interface Sandbox {
  line: JsonChannel;
  folders: Folders;
  /** Called after each answer of the sandbox. */
  answered(): void;
  /** Ends the judge. `why` names the broken rule of the protocol. It is `undefined` if the sandbox has ended. */
  onEnd(why: string | undefined): never;
}

/** Creates a function for each handler name. The function calls this handler in the sandbox. */
export function remoteStage(names: readonly string[], sandbox: Sandbox): Record<string, Callable> {
  const caller = new Caller(sandbox);
  return Object.fromEntries(names.map((name, index) => [name, (...args: unknown[]) => caller.call(index, args)]));
}

class Caller {
  readonly #sandbox: Sandbox;
  readonly #sharedData = new SharedData(0, maxStateObjects);
  /** The objects that remain after a clean-up, until the sandbox has received their ids. */
  #keptIds: readonly number[] | undefined;
  /** The maximum number of shared objects. Above it, judge and sandbox forget the unused ones. */
  #resetThreshold = resetAfterObjects;
  /** A handler is running in the sandbox. No other handler can be called until it returns. */
  #isCalling = false;

  constructor(sandbox: Sandbox) {
    this.#sandbox = sandbox;
  }

  call(handler: number, args: readonly unknown[]): unknown {
    if (this.#isCalling) throw new Error('Cannot call a handler: another one has not returned');
    this.#isCalling = true;
    try {
      return this.#call(handler, args);
    } catch (error) {
      if (error instanceof ProtocolViolation) this.#sandbox.onEnd(error.message);
      throw error;
    } finally {
      this.#isCalling = false;
    }
  }

  #call(handler: number, args: readonly unknown[]): unknown {
    if (this.#sharedData.size > this.#resetThreshold) this.#keepOnly(this.#sharedData.table.recentIds());
    const world = args.find(isWorld);
    const functions = args.filter((arg) => typeof arg === 'function') as Callable[];
    const roots = args.filter((arg) => typeof arg === 'object' && arg !== null && arg !== world);
    const generation = this.#sharedData.generation();
    const writes: ObjectChange[] = [];
    const encodedArguments = this.#sharedData.encode(roots, writes);
    const callArguments = args.map((arg): CallArgument => {
      if (arg === world && world !== undefined) return ['world'];
      if (typeof arg === 'function') return ['function', functions.indexOf(arg as Callable)];
      return typeof arg === 'object' && arg !== null
        ? (encodedArguments[roots.indexOf(arg)] as EncodedValue)
        : encodePrimitive(arg);
    });
    // Adds the number of objects in the current state to the maximum. Otherwise, a large state would exceed the maximum
    // in every call and be sent again.
    if (this.#keptIds) this.#resetThreshold = resetAfterObjects + this.#sharedData.size;
    this.#send(['call', handler, writes, callArguments, world?.now ?? 0, this.#keptIds ?? 0]);
    this.#keptIds = undefined;
    return this.#outcome(world, functions, roots, generation);
  }

  #outcome(world: AnyWorld | undefined, functions: readonly Callable[], roots: readonly unknown[], generation: number) {
    for (;;) {
      const handlerResult = this.#receive();
      switch (handlerResult[0]) {
        case 'draw':
          this.#send(['drawn', randomChoice(handlerResult[1], world)]);
          break;
        case 'ask':
          this.#applyWrites(handlerResult[2], generation);
          applyEffects(handlerResult[4], world);
          this.#runRequest(functions[handlerResult[1]], handlerResult[3], roots);
          break;
        case 'done':
          this.#applyWrites(handlerResult[1], generation);
          applyEffects(handlerResult[3], world);
          return this.#sharedData.decode(handlerResult[2]);
        case 'threw':
          this.#applyWrites(handlerResult[2], generation);
          applyEffects(handlerResult[3], world);
          throw restoreError(handlerResult[1], this.#sandbox.folders);
        case 'broken':
          this.#keepOnly([]);
          throw restoreViolation(handlerResult[1], handlerResult[2]);
        default:
          throw new ProtocolViolation(`it sent "${handlerResult[0]}" during a call`);
      }
    }
  }

  /** Calls a function of the judge for the running handler. */
  #runRequest(act: Callable | undefined, args: readonly EncodedValue[], roots: readonly unknown[]): void {
    if (!act) throw new ProtocolViolation('it called an unknown function');
    let value: unknown;
    try {
      value = act(...args.map((arg) => this.#sharedData.decode(arg)));
    } catch (error) {
      this.#send(['failed', error instanceof Error ? error.message : String(error)]);
      return;
    }
    const writes: ObjectChange[] = [];
    const encodedArguments = this.#sharedData.encode([...roots, value], writes);
    this.#send(['gave', writes, encodedArguments.at(-1) as EncodedValue]);
  }

  #applyWrites(writes: readonly ObjectChange[], generation: number): void {
    this.#sharedData.applyChanges(writes, generation);
    if (this.#sharedData.size > maxObjects) throw new ProtocolViolation('it created too many objects');
  }

  #keepOnly(ids: readonly number[]): void {
    this.#sharedData.table.keepOnly(ids);
    this.#keptIds = ids;
  }

  #send(call: HandlerCall): void {
    try {
      this.#sandbox.line.send(call);
    } catch (error) {
      // The sandbox has ended.
      if ((error as NodeJS.ErrnoException).code === 'EPIPE') this.#sandbox.onEnd(undefined);
      throw error;
    }
  }

  #receive(): HandlerResult {
    return readAnswer(this.#sandbox);
  }
}

const maxObjects = resetAfterObjects + 3 * maxStateObjects;

/** Reads and validates the next answer of the sandbox. */
export function readAnswer({ line, answered, onEnd }: Sandbox): HandlerResult {
  let document: unknown;
  try {
    document = line.receive();
  } catch (error) {
    onEnd(`it sent an invalid reply: ${error instanceof Error ? error.name : error}`);
  }
  if (document === undefined) onEnd(undefined);
  answered();
  return validateAnswer(document);
}

const isWorld = (value: unknown): value is AnyWorld =>
  typeof value === 'object' && value !== null && typeof (value as AnyWorld).setTimer === 'function';

function encodePrimitive(value: unknown): EncodedValue {
  if (value === undefined) return [];
  if (typeof value === 'number') return encodeNumber(value);
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return value;
  throw new TypeError(`Cannot pass a ${typeof value} to a handler`);
}
