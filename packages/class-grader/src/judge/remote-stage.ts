/**
 * Makes a stage in the sandbox callable from a suite. Validates all data from the sandbox. An invalid message ends the judge, and
 * never becomes an exception, because a test that expects an exception would accept it.
 */
import type { World } from '@weekend/protocol';
import { maxObjects } from '@weekend/runner/isolation/sandbox-limits';
import type { EncodedValue } from '../wire/encoded-value.ts';
import { type JsonChannel, MessageTooLong } from '../wire/json-channel.ts';
import { NotPlain, type ObjectChange, ProtocolViolation, SharedData } from '../wire/shared-data.ts';
import {
  type CallArgument,
  type Effects,
  type HandlerCall,
  type HandlerResult,
  resetAfterObjects,
} from '../wire/wire-messages.ts';
import { applyEffects, methodOf, randomChoice } from './apply-effects.ts';
import { addFrames, type Folders, restoreError, restoreViolation } from './restore-error.ts';
import { serializeError } from './shared-objects.ts';
import { isValidAnswer } from './validate-answer.ts';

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

/** A running call of a handler. */
interface Call {
  world: AnyWorld | undefined;
  functions: readonly Callable[];
  /** The other arguments. */
  roots: readonly unknown[];
  generation: number;
  /** The errors that `world` and `functions` have thrown. */
  failures: unknown[];
}

export class RemoteStage {
  /** A function for each handler name, which calls this handler in the sandbox. */
  readonly handlers: Record<string, Callable>;
  readonly #sandbox: Sandbox;
  readonly #sharedData = new SharedData(0, maxObjects);
  /** The objects that remain after a clean-up, until the sandbox has received their ids. */
  #keptIds: readonly number[] | undefined;
  /** The maximum number of shared objects. Above it, judge and sandbox forget the unused ones. */
  #resetThreshold = resetAfterObjects;
  /** A handler is running in the sandbox. No other handler can be called until it returns. */
  #isCalling = false;
  /** Whether the handlers wait for the result of each call of `world`. */
  #isDirect = false;

  constructor(names: readonly string[], sandbox: Sandbox) {
    this.#sandbox = sandbox;
    this.handlers = Object.fromEntries(names.map((name, i) => [name, (...args: unknown[]) => this.#callOnce(i, args)]));
  }

  /**
   * Returns the result of a test. If the suite's `World` refuses a deferred call, the handler has already continued, but in
   * `weekend grade` it gets the error in that line, and may catch it. So the test then runs again without deferred calls.
   */
  async run<Result>(test: () => Promise<Result>): Promise<Result> {
    this.#isDirect = false;
    const result = await test();
    if (!this.#isDirect) return result;
    this.settle();
    return test();
  }

  /** Lets the promises of the student's code continue. Returns the first unhandled rejection, if there is one. */
  settle(): unknown[] {
    this.#send(['settle']);
    const answer = readAnswer(this.#sandbox);
    if (answer[0] !== 'settled') return this.#sandbox.onEnd(`it sent "${answer[0]}" after a test`);
    return answer[1] ? [restoreError(answer[1], this.#sandbox.folders)] : [];
  }

  #callOnce(handler: number, args: readonly unknown[]): unknown {
    if (this.#isCalling) throw new Error('Cannot call a handler: another one has not returned');
    this.#isCalling = true;
    try {
      return this.#call(handler, args);
    } catch (error) {
      const isOutOfStep = [ProtocolViolation, NotPlain, MessageTooLong].some((kind) => error instanceof kind);
      if (isOutOfStep) this.#sandbox.onEnd((error as Error).message);
      throw error;
    } finally {
      this.#isCalling = false;
    }
  }

  #call(handler: number, args: readonly unknown[]): unknown {
    if (this.#sharedData.size > this.#resetThreshold) this.#keepOnly(this.#sharedData.table.recentIds());
    const world = args.find(isWorld);
    const isOwnFunction = (arg: unknown): arg is Callable =>
      typeof arg === 'function' && !this.#sharedData.table.opaqueHandles.has(arg);
    const functions = args.filter(isOwnFunction);
    const roots = args.map((arg) => (arg === world || isOwnFunction(arg) ? undefined : arg));
    const generation = this.#sharedData.generation();
    const writes: ObjectChange[] = [];
    const callArguments = this.#sharedData.encode(roots, writes).map((encoded, i): CallArgument => {
      const arg = args[i];
      if (isOwnFunction(arg)) return ['callback', functions.indexOf(arg)];
      return world && arg === world ? ['world'] : encoded;
    });
    // Adds the number of objects in the current state to the maximum. Otherwise, a large state would exceed the maximum
    // in every call and be sent again.
    if (this.#keptIds) this.#resetThreshold = resetAfterObjects + this.#sharedData.size;
    this.#send(['call', handler, writes, callArguments, world?.now ?? 0, this.#keptIds ?? 0, this.#isDirect]);
    this.#keptIds = undefined;
    return this.#outcome({ world, functions, roots, generation, failures: [] });
  }

  #outcome(call: Call): unknown {
    for (;;) {
      const answer = readAnswer(this.#sandbox);
      switch (answer[0]) {
        case 'draw':
          this.#send(['drawn', randomChoice(answer[1], call.world)]);
          break;
        case 'ask':
          this.#send(this.#runRequest(call, answer));
          break;
        case 'done':
          this.#apply(call, answer[1], answer[3]);
          return this.#sharedData.decode(answer[2]);
        case 'threw': {
          const [, error, writes, effects] = answer;
          this.#apply(call, writes, effects);
          const failure = call.failures.find((_, i) => i === error.failure);
          throw failure ? addFrames(failure, error, this.#sandbox.folders) : restoreError(error, this.#sandbox.folders);
        }
        case 'broken':
          this.#keepOnly([]);
          throw restoreViolation(answer[1], answer[2]);
        default:
          throw new ProtocolViolation(`it sent "${answer[0]}" during a call`);
      }
    }
  }

  /** Calls a function of the judge for the running handler, and returns the reply. */
  #runRequest(call: Call, [, callee, writes, args, effects]: Extract<HandlerResult, { 0: 'ask' }>): HandlerCall {
    const act = typeof callee === 'number' ? call.functions[callee] : methodOf(call.world, callee[0]);
    if (!act) throw new ProtocolViolation('it called an unknown function');
    let value: unknown;
    try {
      this.#apply(call, writes, effects);
      const receiver = typeof callee !== 'number' && callee[1] ? call.world : undefined;
      value = Reflect.apply(
        act,
        receiver,
        args.map((arg) => this.#sharedData.decode(arg)),
      );
    } catch (error) {
      if (error instanceof ProtocolViolation) throw error;
      call.failures.push(error);
      return ['failed', serializeError(error instanceof Error ? error : new Error(String(error)))];
    }
    const changes: ObjectChange[] = [];
    const encoded = this.#sharedData.encode([...call.roots, value], changes);
    return ['gave', changes, encoded.at(-1) as EncodedValue];
  }

  #apply({ world, generation }: Call, writes: readonly ObjectChange[], effects: Effects): void {
    this.#sharedData.applyChanges(writes, generation);
    if (this.#sharedData.size > maxSharedObjects) throw new ProtocolViolation('it created too many objects');
    try {
      applyEffects(effects, world);
    } catch (error) {
      this.#isDirect = true;
      throw error;
    }
  }

  #keepOnly(ids: readonly number[]): void {
    this.#sharedData.table.keepOnly(ids);
    this.#keptIds = ids;
  }

  #send(call: HandlerCall): void {
    this.#sandbox.line.send(call);
  }
}

const maxSharedObjects = resetAfterObjects + 3 * maxObjects;

/** Reads and validates the next answer of the sandbox. */
export function readAnswer(sandbox: Sandbox): HandlerResult {
  const document = readDocument(sandbox);
  sandbox.answered();
  return isValidAnswer(document) ? document : sandbox.onEnd('it sent an invalid reply');
}

/** Reads the next message. Ends the judge if the sandbox has ended, or if the message is not JSON. */
export function readDocument({ line, onEnd }: Sandbox): unknown {
  let document: unknown;
  try {
    document = line.receive();
  } catch (error) {
    onEnd(`it sent an invalid reply: ${error instanceof Error ? error.name : error}`);
  }
  return document === undefined ? onEnd(undefined) : document;
}

const isWorld = (value: unknown): value is AnyWorld =>
  typeof value === 'object' && value !== null && typeof (value as AnyWorld).setTimer === 'function';
