/**
 * Tests that each search from a dangerous state finds mistakes by itself. In the suite, earlier scenarios find the known
 * mistakes first.
 */
import { type KeyValue, sorted } from '@weekend/raft';
import { expect, test } from 'vitest';
import { duplicateInLog, newlyElected, outdatedLeader, overwritten } from './dangerous-states.ts';

/**
 * A wrong stage: it considers itself the leader until a message says otherwise, and does not check whether an entry is still
 * the one that it proposed.
 */
const credulous: KeyValue = {
  onRequest(state, from, { id, ask }, world, propose) {
    if (ask.kind === 'get') {
      const pair = sorted.find(state.kv.machine.pairs, ask.key);
      const found = { pairs: pair ? [pair] : [], index: 1 };
      world.send(from, { kind: 'Reply', id, answer: { kind: 'read', ...found, knownLeader: true, lastContact: 0 } });
    } else if (ask.kind !== 'list') {
      const index = propose({ kind: 'write', id, write: ask });
      if (index !== null) state.kv.writes.push({ index, term: state.currentTerm, from, id });
    }
  },
  onElected(_state, _world, propose) {
    propose({ kind: 'no-op' });
  },
  onDeposed: () => undefined,
  apply({ kv }, { command }, index, world) {
    if (command.kind === 'write' && command.write.kind === 'put') {
      const { key, value, flags } = command.write;
      sorted.put(kv.machine.pairs, { key, value, flags, createIndex: index, modifyIndex: index });
    }
    for (const { from, id } of kv.writes.filter((each) => each.index === index))
      world.send(from, { kind: 'Reply', id, answer: { kind: 'written', done: true, index } });
  },
  onConfirmLeader: () => undefined,
  onConfirmLeaderReply: () => undefined,
  onConfirmTimeout: () => undefined,
};

test.each([
  ['a leader that does not know that it was replaced returns an old value', outdatedLeader, 'outdated-read'],
  ['a new leader replies before it has applied all committed entries', newlyElected, 'outdated-read'],
  ['an overwritten write is reported as successful', overwritten, 'unknown-write-confirmed'],
  ['a copy of a write gets another reply than the original', duplicateInLog, 'copy-executed'],
])('%s', (_what, question, mistake) => {
  const broken = question(credulous);
  expect(broken?.mistake?.id).toBe(mistake);
  expect(broken?.story.length).toBeLessThanOrEqual(20);
});
