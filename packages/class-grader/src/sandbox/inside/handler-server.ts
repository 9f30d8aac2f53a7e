/** Serves the judge's requests inside the sandbox: calls the requested handler and returns its result and effects. */

import { ContractViolation, findNonPlainPart } from '@weekend/protocol';
import { nonPlainError, tooMuchDataError } from '@weekend/protocol/contract-violation';
import type { EncodedValue } from '../../wire/encoded-value.ts';
import { type JsonChannel, MessageTooLong } from '../../wire/json-channel.ts';
import { NotPlain, type ObjectChange, SharedData } from '../../wire/shared-data.ts';
import {
  type CallArgument,
  type Effects,
  type HandlerCall,
  type HandlerResult,
  maxStateObjects,
  type ThrownError,
} from '../../wire/wire-messages.ts';
import { serializeError } from './serialize-error.ts';
import { SandboxWorld } from './world.ts';

type Stage = Record<string, unknown>;
type World = SandboxWorld<never>;

export class HandlerServer {
  readonly #line: JsonChannel;
  readonly #stage: Stage;
  readonly #handlers: readonly string[];
  /** The reason why the effects of the running handler cannot be sent to the judge. */
  #violation: ContractViolation | undefined;
  readonly #sharedData = new SharedData(1, maxStateObjects);

  constructor(line: JsonChannel, stage: Stage, handlers: readonly string[]) {
    this.#line = line;
    this.#stage = stage;
    this.#handlers = handlers;
  }

  /** Handles requests until the judge ends. */
  serve(): void {
    for (let call = this.#receive(); call; call = this.#receive()) this.#answer(call);
  }

  #answer(call: HandlerCall): void {
    if (call[0] !== 'call') throw new Error(`Cannot answer "${call[0]}" outside a call`);
    const [, handler, writes, args, now, keptIds] = call;
    if (keptIds) this.#sharedData.table.keepOnly(keptIds);
    this.#sharedData.applyChanges(writes, 0);
    const world = new SandboxWorld<never>(now, (options) => this.#draw(options));
    const roots: unknown[] = [];
    const decodedArguments = args.map((arg) => this.#decodeArgument(arg, world, roots));
    const act = this.#stage[this.#handlers[handler] as string] as (...given: unknown[]) => unknown;
    this.#violation = undefined;
    this.#send(this.#outcome(() => act.apply(this.#stage, decodedArguments), roots, world));
  }

  #outcome(act: () => unknown, roots: readonly unknown[], world: World): HandlerResult {
    let value: unknown;
    let thrown: ThrownError | undefined;
    try {
      value = act();
    } catch (error) {
      // The milestone fails in any case, so the state is not sent. It may be huge.
      if (error instanceof ContractViolation) return brokenResult(error);
      thrown = serializeError(error);
    }
    try {
      const [writes, [encodedValues], effects] = this.#encode(roots, [value], world);
      return thrown ? ['threw', thrown, writes, effects] : ['done', writes, encodedValues as EncodedValue, effects];
    } catch (error) {
      if (!(error instanceof ContractViolation)) throw error;
      return brokenResult(error);
    }
  }

  /** Converts an argument to a local value. Adds objects to `roots`, because the handler may change them. */
  #decodeArgument(arg: CallArgument, world: World, roots: unknown[]): unknown {
    if (Array.isArray(arg) && arg[0] === 'world') return world;
    if (Array.isArray(arg) && arg[0] === 'function')
      return (...requests: unknown[]) => this.#ask(arg[1] as number, requests, world, roots);
    const value = this.#sharedData.decode(arg);
    if (typeof value === 'object' && value !== null) roots.push(value);
    return value;
  }

  /** Calls a function of the judge. Sends all changes so far first, because the function must see them. */
  #ask(index: number, requests: readonly unknown[], world: World, roots: unknown[]): unknown {
    const [writes, args, effects] = this.#encode(roots, requests, world);
    this.#send(['ask', index, writes, args, effects]);
    const reply = this.#receive();
    if (reply?.[0] === 'failed') throw new Error(reply[1]);
    if (reply?.[0] !== 'gave') throw new Error('Cannot continue: the judge has ended');
    this.#sharedData.applyChanges(reply[1], 0);
    return this.#sharedData.decode(reply[2]);
  }

  #draw(options: number): number {
    this.#line.send(['draw', options]);
    const reply = this.#receive();
    if (reply?.[0] !== 'drawn') throw new Error('Cannot continue: the judge has ended');
    return reply[1];
  }

  /** Returns the changes since the last message, and the encoded `values`. */
  #encode(
    roots: readonly unknown[],
    values: readonly unknown[],
    world: World,
  ): [writes: ObjectChange[], values: EncodedValue[], wishes: Effects] {
    if (this.#violation !== undefined) throw this.#violation;
    const writes: ObjectChange[] = [];
    try {
      const encodedValues = this.#sharedData.encode([...roots, ...values], writes);
      return [writes, encodedValues.slice(roots.length), world.takeEffects()];
    } catch (error) {
      if (!(error instanceof NotPlain)) throw error;
      this.#violation = findViolation(roots, values, writes.length);
      throw this.#violation;
    }
  }

  #send(answer: HandlerResult): void {
    try {
      this.#line.send(answer);
    } catch (error) {
      if (!(error instanceof MessageTooLong)) throw error;
      this.#line.send(brokenResult(tooMuchDataError()));
    }
  }

  #receive(): HandlerCall | undefined {
    return this.#line.receive() as HandlerCall | undefined;
  }
}

const brokenResult = (error: ContractViolation): HandlerResult => [
  'broken',
  serializeError(error).message,
  error.mistake ?? null,
];

/** Returns the reason why the effects of a handler cannot be sent. */
function findViolation(roots: readonly unknown[], values: readonly unknown[], writes: number): ContractViolation {
  if (writes > maxStateObjects) return tooMuchDataError();
  const found = [
    ...roots.map((root, i) => findNonPlainPart(root, i === 0 ? 'state' : 'message')),
    ...values.map((value) => findNonPlainPart(value, 'answer')),
  ].find((part) => part !== undefined);
  return nonPlainError(found?.path ?? 'state', found?.problem ?? 'is nested too deeply');
}
