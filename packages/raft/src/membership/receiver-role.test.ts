import { expect, test, vi } from 'vitest';
import { heartbeat, leader, logOf } from '../../test/test-node.ts';
import type { Replication } from '../stages.ts';
import { bootedState, type State } from '../state.ts';
import { createReceiverRole, notingCommands, notingRole } from './receiver-role.ts';

/** Any save or message that reaches this world throws an error. */
const world = {} as never;
const stageWith = (onElected: Replication['onElected']) => ({ onElected }) as Replication;
const adding = (fields: object) => stageWith((state) => void Object.assign(state.role, fields));

function elected(fields: object) {
  const role = { ...leader(), nextIndex: { n2: 2 }, matchIndex: { n2: 1 }, nextChunk: {} };
  const state: State = { ...bootedState('n1', ['n2'], { log: logOf(1) }), role };
  notingRole(adding(fields)).onElected(state, world);
  return state;
}

test('a stage that adds no field at its election gets an empty role, without a trial call', () => {
  const [state, onElected] = [elected({}), vi.fn()];
  Object.assign(state.role, { heard: ['n2'] });
  expect(createReceiverRole(stageWith(onElected), state, world)).toEqual(leader());
  expect(onElected).not.toHaveBeenCalled();
});

test('a receiver gets only the fields that `onElected` does not create again, with their values from the election', () => {
  const lead = { first: 2, storedByAll: 0 };
  const state = elected({ lead, count: 1 });
  lead.storedByAll = 9;
  const role = createReceiverRole(adding({ count: 0 }), state, world);
  expect(role).toEqual({ ...leader(), lead: { first: 2, storedByAll: 0 } });
  expect(Reflect.get(role, 'lead')).not.toBe(state.roleForReceivers?.lead);
});

test('a trial call that reads a missing field leaves the log as it was', () => {
  const state = elected({ lead: { first: 2 } });
  const stage = stageWith(({ log, role }) => {
    log.push(...logOf(2));
    Reflect.get(role, 'lead').first++;
  });
  expect(createReceiverRole(stage, state, world)).toEqual({ ...leader(), lead: { first: 2 } });
  expect(state.log).toEqual(logOf(1));
});

test('a trial call saves and sends nothing', () => {
  const stage = stageWith(({ log, role }, trialWorld) => {
    trialWorld.save({ log });
    trialWorld.send('n2', heartbeat());
    Object.assign(role, { count: 1 });
  });
  expect(createReceiverRole(stage, elected({ count: 1 }), world)).toEqual(leader());
});

test('an inherited value follows `onCommand`, but no other handler', () => {
  const state = elected({ last: null, lead: { count: 1, storedByAll: 0 }, deleted: { first: 1 } });
  Object.assign(state.role, { lead: { count: 1, storedByAll: 9 }, deleted: undefined });
  const last = { index: 2 };
  function onCommand({ role }: State, command: unknown) {
    expect(command).toEqual({ kind: 'no-op' });
    Object.assign(role, { last, lead: { count: 2, storedByAll: 9 } });
    return 2;
  }
  const stage = notingCommands({ ...adding({}), onCommand });
  for (const each of [state, elected({})]) expect(stage.onCommand(each, { kind: 'no-op' }, world)).toBe(2);
  last.index = 3;
  const inherited = { last: { index: 2 }, lead: { count: 2, storedByAll: 0 }, deleted: { first: 1 } };
  expect(createReceiverRole(stage, state, world)).toEqual({ ...leader(), ...inherited });
});
