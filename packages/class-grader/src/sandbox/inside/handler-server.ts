/** Serves the judge's requests inside the sandbox: calls the requested handler and returns its result and effects. */
import { findNonPlainValue } from '@weekend/protocol';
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
  #violation: string | undefined;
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
      thrown = serializeError(error);
      // The milestone fails in any case, so the state is not sent. It may be huge.
      if (thrown.name === 'ContractViolation') return ['broken', thrown.message];
    }
    try {
      const [writes, [encodedValues], effects] = this.#encode(roots, [value], world);
      return thrown ? ['threw', thrown, writes, effects] : ['done', writes, encodedValues as EncodedValue, effects];
    } catch (error) {
      if (!(error instanceof NotSerializable)) throw error;
      return ['broken', error.message];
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
    if (this.#violation !== undefined) throw new NotSerializable(this.#violation);
    const writes: ObjectChange[] = [];
    try {
      const encodedValues = this.#sharedData.encode([...roots, ...values], writes);
      return [writes, encodedValues.slice(roots.length), world.takeEffects()];
    } catch (error) {
      if (!(error instanceof NotPlain)) throw error;
      this.#violation = describeNonPlainValue(roots, values, writes.length);
      throw new NotSerializable(this.#violation);
    }
  }

  #send(answer: HandlerResult): void {
    try {
      this.#line.send(answer);
    } catch (error) {
      if (!(error instanceof MessageTooLong)) throw error;
      this.#line.send(['broken', 'a handler must not leave too much data in its state and messages']);
    }
  }

  #receive(): HandlerCall | undefined {
    return this.#line.receive() as HandlerCall | undefined;
  }
}

/** The effects of a handler cannot be sent. The message says why. */
class NotSerializable extends Error {}

function describeNonPlainValue(roots: readonly unknown[], values: readonly unknown[], writes: number): string {
  if (writes > maxStateObjects) return 'a handler must not leave too much data in its state';
  const found =
    roots.map((root, i) => findNonPlainValue(root, i === 0 ? 'state' : 'message')).find((each) => each !== undefined) ??
    values.map((value) => findNonPlainValue(value, 'answer')).find((each) => each !== undefined) ??
    'state (nested too deeply)';
  return `your state and messages must be plain data: ${found}`;
}
