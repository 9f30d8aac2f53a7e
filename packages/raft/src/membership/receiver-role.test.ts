import { expect, test, vi } from 'vitest';
import { heartbeat, leader, logOf } from '../../test/test-node.ts';
import type { Replication } from '../stages.ts';
import { bootedState, type State } from '../state.ts';
import { createReceiverRole, notingRole } from './receiver-role.ts';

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
  expect(Reflect.get(role, 'lead')).not.toBe(state.roleAtElection?.lead);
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
