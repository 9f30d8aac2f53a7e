/** Serves the judge's requests inside the sandbox: calls the requested handler and returns its result and effects. */

import { setImmediate } from 'node:timers/promises';
import { ContractViolation } from '@weekend/protocol';
import { nonPlainError, tooMuchDataError } from '@weekend/protocol/contract-violation';
import { findExceededLimit, maxObjects } from '@weekend/runner/isolation/sandbox-limits';
import type { EncodedValue } from '../../wire/encoded-value.ts';
import { type JsonChannel, MessageTooLong } from '../../wire/json-channel.ts';
import { type ObjectChange, SharedData } from '../../wire/shared-data.ts';
import type { CallArgument, Callee, HandlerCall, HandlerResult, ThrownError } from '../../wire/wire-messages.ts';
import { restoreError } from './restore-error.ts';
import { serializeError } from './serialize-error.ts';
import { WorldCalls } from './world.ts';

type Stage = Record<string, unknown>;

/** A running call of a handler. */
interface Call {
  world: WorldCalls;
  /** The objects among the arguments, which the handler may change. */
  roots: unknown[];
  /** The copies of the errors that the judge's functions have thrown. */
  failures: unknown[];
  /** The reason why the values of the handler cannot be sent to the judge. */
  violation?: ContractViolation;
}

export class HandlerServer {
  readonly #line: JsonChannel;
  readonly #stage: Stage;
  readonly #handlers: readonly string[];
  readonly #sharedData = new SharedData(1, maxObjects);

  constructor(line: JsonChannel, stage: Stage, handlers: readonly string[]) {
    this.#line = line;
    this.#stage = stage;
    this.#handlers = handlers;
  }

  /** Handles requests until the judge ends. `rejections` returns the unhandled rejections since it was last called. */
  async serve(rejections: () => unknown[]): Promise<void> {
    for (let request = this.#receive(); request; request = this.#receive()) {
      if (request[0] === 'settle') {
        await setImmediate();
        this.#line.send(['settled', rejections().slice(0, 1).map(serializeError)[0] ?? null]);
      } else this.#answer(request);
    }
  }

  #answer(request: HandlerCall): void {
    if (request[0] !== 'call') throw new Error(`Cannot answer "${request[0]}" outside a call`);
    const [, handler, writes, args, now, keptIds, isDirect] = request;
    if (keptIds) this.#sharedData.table.keepOnly(keptIds);
    this.#sharedData.applyChanges(writes, 0);
    const world = new WorldCalls(now, isDirect, {
      ask: (callee, values) => this.#ask(call, callee, values),
      draw: (options) => this.#draw(options),
    });
    const call: Call = { world, roots: [], failures: [] };
    const decodedArguments = args.map((arg) => this.#decodeArgument(call, arg));
    const act = this.#stage[this.#handlers[handler] as string] as (...given: unknown[]) => unknown;
    try {
      this.#run(call, () => act.apply(this.#stage, decodedArguments));
    } catch (error) {
      if (!(error instanceof ContractViolation)) throw error;
      this.#line.send(['broken', serializeError(error).message, error.mistake ?? null]);
    }
  }

  /** Runs the handler, and sends its result. */
  #run(call: Call, act: () => unknown): void {
    let value: unknown;
    let thrown: ThrownError | undefined;
    try {
      value = act();
    } catch (error) {
      // The milestone fails in any case, so the state is not sent. It may be huge.
      if (error instanceof ContractViolation) throw error;
      const failure = call.failures.indexOf(error);
      thrown = { ...serializeError(error), ...(failure >= 0 && { failure }) };
    } finally {
      call.world.close();
    }
    this.#send(call, [value], (writes, [result = []]) =>
      thrown ? ['threw', thrown, writes, call.world.takeEffects()] : ['done', writes, result, call.world.takeEffects()],
    );
  }

  #decodeArgument(call: Call, arg: CallArgument): unknown {
    if (Array.isArray(arg) && arg[0] === 'world') return call.world.world;
    if (Array.isArray(arg) && arg[0] === 'callback')
      return (...values: unknown[]) => this.#ask(call, arg[1] as number, values);
    const value = this.#sharedData.decode(arg);
    if (typeof value === 'object' && value !== null) call.roots.push(value);
    return value;
  }

  /** Calls a function of the judge. Sends all changes so far first, because the function must see them. */
  #ask(call: Call, callee: Callee, values: readonly unknown[]): unknown {
    this.#send(call, values, (writes, args) => ['ask', callee, writes, args, call.world.takeEffects()]);
    const reply = this.#receive();
    if (reply?.[0] === 'failed') {
      call.failures.push(restoreError(reply[1]));
      throw call.failures.at(-1);
    }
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

  /** Sends a message with the changes since the last one, and with `values`. Throws if they exceed a limit. */
  #send(
    call: Call,
    values: readonly unknown[],
    toMessage: (writes: ObjectChange[], encoded: EncodedValue[]) => HandlerResult,
  ): void {
    if (call.violation) throw call.violation;
    try {
      const writes: ObjectChange[] = [];
      const encoded = this.#sharedData.encode([...call.roots, ...values], writes);
      this.#line.send(toMessage(writes, encoded.slice(call.roots.length)));
    } catch (error) {
      call.violation = error instanceof MessageTooLong ? tooMuchDataError() : findViolation(call.roots, values);
      throw call.violation;
    }
  }

  #receive(): HandlerCall | undefined {
    return this.#line.receive() as HandlerCall | undefined;
  }
}

/** Returns the reason why the values of a handler cannot be sent. */
function findViolation(roots: readonly unknown[], values: readonly unknown[]): ContractViolation {
  const found = findExceededLimit([
    ...roots.map((root, i) => [i === 0 ? 'state' : 'message', root] as const),
    ...values.map((value) => ['value', value] as const),
  ]);
  return found?.path ? nonPlainError(found.path, 'contains itself, or is nested too deeply') : tooMuchDataError();
}
