/**
 * Checks that each handler call follows `field-owners.ts` and `table.ts`. Scenarios replace the other stages by
 * simple ones, so they would not see the harm that such a call does. A harmless change gives a note.
 */
import type { Address, Changes, Millis, World } from '@weekend/protocol';
import { type Handler, replaceHandlers } from '@weekend/protocol/internal/replace-handlers';
import type { Message, Raft, Stages, State, Term } from '@weekend/raft';
import { type CheckFailed, isExcused } from '../../../check.ts';
import { failure } from '../check.ts';
import { savedFields } from '../texts/own-work.en.ts';
import { mayChange } from './field-owners.ts';
import { isHarmlessMessage, isHarmlessTimer } from './foreign-effects.ts';
import { areEqual, type Change, type SharedField, type Summary, sharedFields, summarizeLog } from './shared-fields.ts';
import { laterData, ownWork } from './table.ts';

export function checkOwnWork<Slot extends keyof Stages, Stage extends Stages[Slot] & object>(
  slot: Slot,
  stage: Stage,
): Stage {
  return replaceHandlers(stage, (handler, run) => {
    const foreign = (knownWork[`${slot} ${handler}`] ??= findForeignWork(slot, handler));
    // Each field costs time in each call, so only the runs with all stages, which have locks, check `laterData`.
    const usual = { ...foreign, fields: foreign.fields.filter(({ field }) => !laterData.includes(field)) };
    return (first, ...args) => {
      const state = first as State;
      return new Call(handler, state.locks ? foreign : usual, state, args).run(run);
    };
  });
}

/** What belongs to other stages. A stage may add its own kinds of messages. */
interface ForeignWork {
  /** Each field has its function here, because finding it by its name in each call is slow. */
  fields: readonly { field: SharedField; summarize(state: State): Summary }[];
  messages: readonly Message['kind'][];
  timers: readonly Raft['Timer'][];
}

/** A cache for `findForeignWork`, because each scenario calls `checkOwnWork` again. */
const knownWork: Record<string, ForeignWork> = {};

function findForeignWork(slot: keyof Stages, handler: string): ForeignWork {
  const { messages, timer } = ownWork[slot];
  const kinds = Object.values(ownWork).flatMap((row) => row.messages);
  return {
    fields: (Object.keys(sharedFields) as SharedField[])
      .filter((field) => !mayChange(slot, handler, field))
      .map((field) => ({ field, summarize: sharedFields[field].summarize })),
    messages: kinds.filter((kind) => !messages.includes(kind)),
    timers: timers.filter((each) => each !== timer && !(each === 'heartbeat' && beforeHeartbeat.includes(handler))),
  };
}

const timers: readonly Raft['Timer'][] = ['election', 'heartbeat', 'confirm', 'snapshot'];

/** The framework sets the heartbeat timer after these handlers, and after each accepted proposal. */
const beforeHeartbeat: readonly string[] = ['onElected', 'onCommand', 'sendEntries', 'sendSnapshot'];

const clientHandlers: readonly string[] = ['onCommand', 'onRequest'];

/**
 * One call of a handler, and the `World` that it receives. Checks the effects only after the call: the sandbox of `class grade`
 * reports them then, and the handler must not catch the failure.
 */
class Call implements World<Raft> {
  readonly #handler: string;
  readonly #foreign: ForeignWork;
  readonly #state: State;
  readonly #args: readonly unknown[];
  /** The node's term, if it was the leader when the call began. */
  readonly #ledTerm: Term | undefined;
  readonly #waitingClients: number;
  #world!: World<Raft>;
  #before: Summary[];
  #saved: Changes<Raft['Durable']> | undefined;
  #sent: Message[] = [];
  /** The new delay of each foreign timer that the handler has used. Null if it has stopped the timer. */
  #delays: Map<Raft['Timer'], Millis | null> | undefined;
  #failure: CheckFailed | undefined;

  constructor(handler: string, foreign: ForeignWork, state: State, args: readonly unknown[]) {
    this.#handler = handler;
    this.#foreign = foreign;
    this.#state = state;
    this.#args = args;
    this.#ledTerm = state.role?.kind === 'leader' ? state.currentTerm : undefined;
    this.#waitingClients = state.kv?.writes?.length + state.kv?.reads?.length;
    this.#before = this.#summarize();
  }

  run(handler: Handler): unknown {
    const returned = handler(this.#state, ...this.#args.map((each) => this.#watch(each)));
    this.#checkFields();
    this.#checkEffects();
    if (this.#failure) throw this.#failure;
    return returned;
  }

  #watch(argument: unknown): unknown {
    // `propose` runs other stages, so its changes do not count.
    if (typeof argument === 'function')
      return (value: unknown): unknown => {
        this.#checkFields();
        const index = argument(value);
        if (index !== null) this.#delays?.delete('heartbeat');
        this.#before = this.#summarize();
        return index;
      };
    if (typeof (argument as World<Raft> | null)?.setTimer !== 'function') return argument;
    this.#world = argument as World<Raft>;
    return this;
  }

  #summarize(): Summary[] {
    return this.#foreign.fields.map(({ summarize }) => summarize(this.#state));
  }

  #checkFields(): void {
    const state = this.#state;
    const saved = this.#saved;
    let i = 0;
    for (const { field, summarize } of this.#foreign.fields) {
      const before = this.#before[i++] as Summary;
      if (this.#mayChange(field)) continue;
      this.#compare(field, before, summarize(state));
      if (!saved || !(field in saved)) continue;
      if (field === 'snapshot') this.#compare(field, before, [saved.snapshot?.lastIndex]);
      // A handler may save the whole state. A node ignores the other fields when it restarts.
      if (!savedFields.includes(field)) continue;
      if (field !== 'log') this.#compare(field, before, [Reflect.get(saved, field)]);
      else if (!isSameLog(saved.log, state)) this.#report('foreign-field', field, false);
    }
    this.#saved = undefined;
  }

  /** Returns whether this call may change a field that does not belong to its stage. */
  #mayChange(field: SharedField): boolean {
    // `onElected` replaces the indexes of a new leader.
    if (field === 'role.matchIndex') return this.#ledTerm === undefined || this.#state.role?.kind !== 'leader';
    // The framework finds the configurations again in each saved log.
    return field === 'configurations' && Boolean(this.#saved?.log ?? this.#saved?.snapshot);
  }

  #compare(field: SharedField, before: Summary, after: Summary): void {
    if (areEqual(before, after)) return;
    const isHarmless = sharedFields[field].isHarmless?.(before, after, this.#change()) ?? false;
    this.#report('foreign-field', field, isHarmless, { before: before[0] ?? null, after: after[0] ?? null });
  }

  #checkEffects(): void {
    for (const message of this.#sent)
      this.#report('foreign-message', message.kind, isHarmlessMessage(message, this.#state, this.#ledTerm));
    for (const [timer, delay] of this.#delays ?? []) {
      const isHarmless = isHarmlessTimer(timer, delay, this.#change(), this.#ledTerm);
      // Correct designs stop the heartbeats of a former leader, or send one early. They get no note.
      if (!isHarmless || timer === 'election') this.#report('foreign-timer', timer, isHarmless);
    }
  }

  #change(): Change {
    const state = this.#state;
    const { kind = '', term = state.currentTerm } = Object(this.#args[1]) as { kind?: string; term?: number };
    const isOutdated = term < state.currentTerm && !kind.endsWith('Reply');
    const isCausedByOutsider = isOutdated || clientHandlers.includes(this.#handler);
    const hasRepliedToAll = this.#sent.filter((message) => message.kind === 'Reply').length >= this.#waitingClients;
    return { state, hasSavedLog: this.#saved?.log !== undefined, hasRepliedToAll, isCausedByOutsider };
  }

  #report(
    id: 'foreign-field' | 'foreign-message' | 'foreign-timer',
    name: string,
    isHarmless: boolean,
    values = {},
  ): void {
    const { me: node, currentTerm: term } = this.#state;
    const found = failure(id, { node, term, handler: this.#handler, name, isHarmless, ...values });
    if (!isExcused(found)) this.#failure ??= found;
  }

  get now(): Millis {
    return this.#world.now;
  }

  save(changes: Changes<Raft['Durable']>): void {
    this.#world.save(changes);
    this.#saved = { ...this.#saved, ...changes };
  }

  send(to: Address, message: Message): void {
    this.#world.send(to, message);
    if (this.#foreign.messages.includes(message.kind)) this.#sent.push(message);
  }

  setTimer(timer: Raft['Timer'], min: Millis, max?: Millis): void {
    this.#world.setTimer(timer, min, max);
    this.#noteTimer(timer, max ?? min);
  }

  clearTimer(timer: Raft['Timer']): void {
    this.#world.clearTimer(timer);
    this.#noteTimer(timer, null);
  }

  #noteTimer(timer: Raft['Timer'], delay: Millis | null): void {
    if (this.#foreign.timers.includes(timer)) (this.#delays ??= new Map()).set(timer, delay);
  }

  choose<T>(options: readonly T[]): T {
    return this.#world.choose(options);
  }
}

/** Returns whether a save, of the whole log or of its end, agrees with the log in `state`. */
function isSameLog(saved: Changes<Raft['Durable']>['log'], { log }: State): boolean {
  if (saved === undefined || saved === null) return false;
  const [from, entries] = 'from' in saved ? [saved.from, saved.items] : [0, saved];
  return areEqual(summarizeLog([...entries]), summarizeLog(log.slice(from)));
}
