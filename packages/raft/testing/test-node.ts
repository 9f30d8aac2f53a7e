/** Runs one extension of the rules alone, and records what it does. */
import type { Address, World } from '@weekend/protocol';
import { figure2 } from '../src/figure-2.ts';
import type { Entry } from '../src/log.ts';
import type { Members } from '../src/membership/configuration.ts';
import type { AppendEntries, Message } from '../src/messages.ts';
import type { Extension, Node, Rules } from '../src/rules.ts';
import type { Stages } from '../src/stages.ts';
import { bootedState, type Leader, type Raft, type State } from '../src/state.ts';

type Effect = [name: string, ...values: unknown[]];

export interface TestNode {
  state: State;
  world: World<Raft> & { now: number };
  /** Calls a rule. Returns its sends, its timers, and its calls of the inner rules, in order. */
  run(rule: keyof Rules, ...values: unknown[]): Effect[];
}

interface Options {
  stages?: { [Name in keyof Stages]?: Partial<Stages[Name]> };
  /** What the inner rules do. */
  inner?: Partial<Rules>;
}

/** Returns the node n1 of the voters n1, n2 and n3, in term 2. `fields` replace those of its state. */
export function testNode(extension: Extension, fields: Partial<State> = {}, options: Options = {}): TestNode {
  const effects: Effect[] = [];
  const record =
    (name: string) =>
    (...values: unknown[]) =>
      void effects.push([name, ...values]);
  const world = {
    now: 0,
    send: record('send'),
    save: record('save'),
    setTimer: record('timer'),
  } as unknown as TestNode['world'];
  const state: State = { ...bootedState('n1', ['n2', 'n3'], { currentTerm: 2 }), ...fields };
  const innerRule =
    (name: keyof Rules) =>
    (node: Node, ...values: unknown[]) => {
      if (node.state?.me !== state.me) throw new Error(`${name} was called without the node`);
      record(name)(...values);
      (options.inner?.[name] as ((...all: unknown[]) => void) | undefined)?.(node, ...values);
    };
  const inner = Object.fromEntries(
    Object.keys(figure2).map((name) => [name, innerRule(name as keyof Rules)]),
  ) as unknown as Rules;
  const rules = { ...inner, ...extension(inner) };
  const stages = (options.stages ?? {}) as Stages;
  return {
    state,
    world,
    run(rule, ...values) {
      const node: Node = { stages, rules: inner, state, world, runtime: world, committedBefore: state.commitIndex };
      (rules[rule] as (...all: unknown[]) => void)(node, ...values);
      return effects.splice(0);
    },
  };
}

export const leader = (): Leader => ({ kind: 'leader', nextIndex: {}, matchIndex: {} });

export const logOf = (...terms: number[]): Entry[] => terms.map((term) => ({ term, command: { kind: 'no-op' } }));

export const membersOf = (voters: Address[], learners: Address[] = [], version = 0): Members => ({
  version,
  voters,
  learners,
});

/** Returns the fields of n1's state for a configuration in the entry `index`. */
export const withMembers = (members: Members, index = 0): Pick<State, 'peers' | 'configurations'> => ({
  peers: members.voters.filter((voter) => voter !== 'n1'),
  configurations: [{ index, members }],
});

export const heartbeat = (fields: Partial<AppendEntries> = {}): AppendEntries => ({
  kind: 'AppendEntries',
  term: 2,
  leaderId: 'n2',
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [],
  leaderCommit: 0,
  ...fields,
});

export const voteRequest: Message = Object.freeze({
  kind: 'RequestVote',
  term: 3,
  candidateId: 'n3',
  lastLogIndex: 9,
  lastLogTerm: 2,
});

export const acknowledgement: Message = Object.freeze({
  kind: 'AppendEntriesReply',
  term: 2,
  success: true,
  matchIndex: 0,
});
