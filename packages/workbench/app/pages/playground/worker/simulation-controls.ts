/**
 * Runs the playground's simulation in a web worker: executes the commands of the page, and returns what the page shows.
 */
import { type ContractViolation, copyPlainData, stageExportName } from '@weekend/protocol';
import { encodeText } from '@weekend/protocol/encoded-text';
import type { State } from '@weekend/raft';
import {
  encode,
  type Frame,
  keyOf,
  type Modules,
  needed,
  type RunEvent,
  Session,
  StageError,
  type StageModule,
} from '../../../../run/index.ts';
import { draw } from '../draw.ts';
import type { Answer, CodeUrls, Command, NotLoadedWhy, Scene, Upcoming } from './messages.ts';

export interface SimulationHost {
  load(url: string): Promise<Record<string, unknown>>;
  about(index: number, what: Upcoming, loading?: string): void;
}

/** Thrown if the module of a stage cannot be loaded. */
class NotLoaded extends Error {
  readonly answer: Answer;

  constructor(key: string, why: NotLoadedWhy) {
    super(why.kind);
    this.answer = { kind: 'not-loaded', key, why };
  }
}

export class SimulationControls {
  readonly #machine: SimulationHost;
  #run: Session | undefined;
  #selected: string | undefined;
  /** The last event that was sent to the page. */
  #lastReported: RunEvent | undefined;

  constructor(machine: SimulationHost) {
    this.#machine = machine;
  }

  async obey(command: Command): Promise<Answer> {
    try {
      return await this.#obey(command);
    } catch (error) {
      if (error instanceof NotLoaded) return error.answer;
      throw error;
    }
  }

  async #obey(command: Command): Promise<Answer> {
    switch (command.kind) {
      case 'open':
        await this.#open(command);
        break;
      case 'reload':
        this.#run?.reload(await this.#modules(this.#run.setup, command.code));
        break;
      case 'select':
        this.#selected = command.node;
        break;
      case 'draw':
        return { kind: 'drawing', ...draw(this.#opened) };
      case 'export':
        return { kind: 'exported', json: this.#json() };
      case 'advance':
        this.#opened.advance(command.until);
        break;
      case 'step':
        this.#opened.step();
        break;
      case 'back':
        this.#opened.back();
        break;
      case 'important-event':
        if (this.#opened.stepToImportantEvent()) break;
        return { kind: 'scene', scene: { ...this.#scene(), isCalm: true } };
      case 'seek':
        this.#opened.seek(command.index);
        break;
      case 'switch':
        this.#opened.switchTo(command.branch);
        break;
      case 'delay':
        this.#opened.delayMessage(command.id, command.extra);
        break;
      case 'act':
        this.#opened.act(command.action);
        break;
      default:
        command satisfies never;
    }
    return { kind: 'scene', scene: this.#scene() };
  }

  get #opened(): Session {
    if (!this.#run) throw new Error('Cannot continue: no run is open');
    return this.#run;
  }

  async #open({ run, code, index }: Extract<Command, { kind: 'open' }>): Promise<void> {
    const modules = await this.#modules(run.setup, code);
    const about = ({ index, sim }: Frame): void => this.#machine.about(index, upcoming(sim));
    const session = new Session(run.setup, modules, run.actions, about);
    this.#run = session;
    this.#lastReported = undefined;
    if (index !== undefined) return session.seek(index);
    // Runs to the end first, so that the slider has all events and actions.
    if (run.events) session.seek(run.events);
    session.goTo(run.moment);
  }

  /** Loads one module after the other, because the page blames an endless loop on the module that was announced last. */
  async #modules(setup: Session['setup'], code: CodeUrls): Promise<Modules> {
    const modules = new Map<string, StageModule>();
    for (const each of needed(setup)) {
      const key = keyOf(each);
      const url = code[key];
      if (!url) throw new NotLoaded(key, { kind: 'no-file' });
      this.#machine.about(0, { kind: 'load' }, key);
      const module = await this.#machine.load(url).catch((error: unknown) => {
        throw new NotLoaded(key, { kind: 'failed', message: error instanceof Error ? error.message : String(error) });
      });
      const stage = module[stageExportName(each.stage)];
      if (typeof stage !== 'object' || stage === null)
        throw new NotLoaded(key, { kind: 'no-export', name: stageExportName(each.stage) });
      modules.set(key, stage as StageModule);
    }
    this.#machine.about(0, { kind: 'boot' });
    return modules;
  }

  #scene(): Scene {
    const run = this.#opened;
    const { thrown, broken, setup, wantedMoment: moment } = run;
    const { newEvents, isNewRun } = this.#takeNewEvents(run.happenings);
    const state = this.#selected === undefined ? undefined : run.state(this.#selected);
    const { actions, length } = run.branch;
    return {
      view: run.view(),
      index: run.index,
      branch: run.branch.id,
      branches: run.branches.map(({ id, length, origin }) => ({ id, length, ...(origin ? { origin } : {}) })),
      actionIndexes: run.actionIndexes,
      query: encode({ setup, actions, moment, events: run.index < length ? length : undefined }),
      newEvents,
      isNewRun,
      ...(broken === undefined ? {} : { broken }),
      ...(thrown === undefined ? {} : { thrown: failureOf(thrown, run) }),
      ...(this.#selected === undefined || !state ? {} : { selected: { node: this.#selected, state: shown(state) } }),
      next: upcoming(run.sim),
    };
  }

  /**
   * Returns the events that the page does not have yet. Returns all stored events if the run no longer contains the
   * last event that was sent.
   */
  #takeNewEvents(happenings: readonly RunEvent[]): Pick<Scene, 'newEvents' | 'isNewRun'> {
    const known = this.#lastReported === undefined ? -1 : happenings.lastIndexOf(this.#lastReported);
    this.#lastReported = happenings.at(-1);
    return { newEvents: happenings.slice(known + 1), isNewRun: known < 0 };
  }

  #json(): string {
    const run = this.#opened;
    const about = { setup: run.setup, actions: run.branch.actions, moment: run.moment, broken: run.broken ?? null };
    const states = Object.fromEntries(run.view().nodes.map(({ address }) => [address, run.state(address) ?? null]));
    return JSON.stringify({ ...about, states, events: run.happenings, trace: run.trace }, null, 1);
  }
}

/** Returns the next event. */
function upcoming(sim: Frame['sim']): Upcoming {
  const { next } = sim;
  if (!next) return { kind: 'nothing' };
  return 'id' in next
    ? { kind: 'message', message: next.message.kind, from: next.from, to: next.to }
    : { kind: 'timer', timer: next.timer, node: next.node };
}

function failureOf({ node, error }: { node: string; error: unknown }, { setup, sim }: Session): Scene['thrown'] {
  const { stage, cause } = error instanceof StageError ? error : { stage: undefined, cause: error };
  const { name, mistake } = Object(cause) as Partial<ContractViolation>;
  return {
    node,
    message: error instanceof Error ? error.message : String(error),
    isNotWritten: name === 'NotWritten',
    ...(mistake && { encoded: encodeText(mistake.id, mistake.values) }),
    ...(stage && setup.lineups[sim.nodes.indexOf(node)]?.[stage] === 'mine' && { stage }),
  };
}

/** Shortens long arrays to their first and last items, because the state is sent for every frame. */
function shown(state: State): unknown {
  const { log, kv, ...rest } = copyPlainData(state);
  return { ...rest, log: log.length > 6 ? [`… ${log.length - 6} entries before`, ...log.slice(-6)] : log, kv };
}
