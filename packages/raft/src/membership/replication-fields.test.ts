import { expect, test } from 'vitest';
import { notingFields } from './replication-fields.ts';

test.each(['onElected', 'onCommand', 'sendEntries', 'onAppendEntries', 'onAppendEntriesReply'] as const)(
  'lists each field that `%s` adds, once',
  (handler) => {
    const state: Record<string, unknown> = { old: 0, other: 0 };
    const stage = notingFields({ [handler]: (_state: unknown, act: () => unknown) => act() } as never);
    const run = (act: () => unknown) => Reflect.apply(stage[handler], stage, [state, act]);
    expect(run(() => delete state.old && Object.assign(state, { other: 1, largeSends: {}, chunksSent: {} }))).toBe(
      state,
    );
    expect(state.replicationFields).toBeUndefined();
    for (const field of ['a', 'b', 'b']) {
      delete state[field];
      run(() => Object.assign(state, { [field]: 0 }));
    }
    expect(state.replicationFields).toEqual(['a', 'b']);
  },
);
