# The proposed command has `write: request` instead of `write: ask`.
request-for-ask:
  step: 1
  replace: "const index = propose({ kind: 'write', id, write: ask });"
  with: "const index = propose({ kind: 'write', id, write: request });"

# A retry gets the old answer, but there is no `return`, so it changes the store.
no-return-for-retry:
  step: 3
  replace: |-
    replyToWriter(state, world, index, latest.answer);
    return;
  with: "replyToWriter(state, world, index, latest.answer);"

# After it stores the read, `onRequest` does not return, so it also replies at once.
no-return-after-push:
  step: 4
  replace: |-
    if (readIndex === null) {
      const answer: Answer = { kind: 'not-leader', leader: null };
      world.send(from, { kind: 'Reply', id, answer });
    } else state.kv.reads.push({ from, id, read: ask, readIndex, round: 0 });
    return;
  with: |-
    if (readIndex !== null) {
      state.kv.reads.push({ from, id, read: ask, readIndex, round: 0 });
    } else {
      world.send(from, { kind: 'Reply', id, answer: { kind: 'not-leader', leader: null } });
      return;
    }

# In `onDeposed`, the copied loop still goes over the writes.
second-loop-over-writes:
  step: 5
  replace: "for (const { from, id } of state.kv.reads)"
  with: "for (const { from, id } of state.kv.writes)"

# `onDeposed` sends the answer itself, without a `Reply` around it.
answer-without-reply:
  step: 5
  replace: "world.send(from, { kind: 'Reply', id, answer: { kind: 'unknown' } });"
  with: "world.send(from, { kind: 'unknown' });"
