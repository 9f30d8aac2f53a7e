# `onCommand` ends with the sample, and returns no index.
index-not-returned:
  step: 1
  replace: "return lastIndex(state.log);"
  with: ""

# `onCommand` returns the last index plus 1 after the save.
index-plus-one-after-save:
  step: 1
  replace: "return lastIndex(state.log);"
  with: "return lastIndex(state.log) + 1;"

# After the refusal there is no `return`, so the entries are stored and a success follows.
no-return-after-refusal:
  step: 2
  replace: |-
    world.send(from, { kind: 'AppendEntriesReply', term: state.currentTerm, success: false, matchIndex: 0 });
    return;
  with: "world.send(from, { kind: 'AppendEntriesReply', term: state.currentTerm, success: false, matchIndex: 0 });"

# The entries are taken after `nextIndex`, so the first missing entry is skipped.
entries-after-next:
  step: 4
  replace: |-
    const prevLogIndex = (state.role.nextIndex[peer] ?? 1) - 1;
    world.send(peer, {
      kind: 'AppendEntries',
      term: state.currentTerm,
      leaderId: state.me,
      prevLogIndex,
      prevLogTerm: termAt(state.log, prevLogIndex) ?? 0,
      entries: entriesAfter(state.log, prevLogIndex),
  with: |-
    const next = state.role.nextIndex[peer];
    const prevLogIndex = next - 1;
    world.send(peer, {
      kind: 'AppendEntries',
      term: state.currentTerm,
      leaderId: state.me,
      prevLogIndex,
      prevLogTerm: termAt(state.log, prevLogIndex) ?? 0,
      entries: entriesAfter(state.log, next),

# `onElected` starts `nextIndex` at the last index.
next-index-without-plus-one:
  step: 4
  replace: "lastIndex(state.log) + 1;"
  with: "lastIndex(state.log);"

# The guard joins its two conditions with `&&` instead of `||`.
guard-with-and:
  step: 5
  replace: "if (state.role.kind !== 'leader' || message.term !== state.currentTerm) return;"
  with: "if (state.role.kind !== 'leader' && message.term !== state.currentTerm) return;"

# A refusal lowers only the local variable `next`, not `nextIndex[from]`.
local-variable-lowered:
  step: 5
  replace: |-
    const next = state.role.nextIndex[from] ?? 1;
    const match = state.role.matchIndex[from] ?? 0;
    if (message.success) {
      state.role.matchIndex[from] = Math.max(match, message.matchIndex);
      state.role.nextIndex[from] = Math.max(next, message.matchIndex + 1);
    } else if (next - 1 > match) {
      state.role.nextIndex[from] = next - 1;
  with: |-
    let next = state.role.nextIndex[from];
    const match = state.role.matchIndex[from];
    if (message.success) {
      state.role.matchIndex[from] = Math.max(match, message.matchIndex);
      state.role.nextIndex[from] = Math.max(next, message.matchIndex + 1);
    } else if (next - 1 > match) {
      next -= 1;

# The handler of replies calls `sendEntries` without the name of its object.
send-entries-without-its-object:
  step: 5
  replace: "logReplication.sendEntries("
  with: "sendEntries("

# The handler of replies does not ignore a reply of an older term.
no-test-of-the-term:
  step: 6
  replace: "if (state.role.kind !== 'leader' || message.term !== state.currentTerm) return;"
  with: "if (state.role.kind !== 'leader') return;"

# `sendEntries` starts at the end of the log, and not at `nextIndex`.
sends-from-the-end:
  step: 4
  replace: "(state.role.nextIndex[peer] ?? 1) - 1"
  with: "lastIndex(state.log)"

# The count of the copies leaves out the leader. The compiler's warning is about the callback.
leader-not-counted:
  step: 6
  replace: "1 + Object.values(state.role.matchIndex).filter((match) => match >= index).length"
  with: "state.peers.filter((peer) => state.role.matchIndex[peer] >= index).length"

# `onElected` takes `lastIndex` for a field of the state, so `nextIndex` is NaN.
last-index-as-a-field:
  step: 1
  replace: "lastIndex(state.log) + 1;"
  with: "state.lastIndex + 1;"

# `onCommand` returns the entry instead of its index.
returns-the-entry:
  step: 1
  replace: "return lastIndex(state.log);"
  with: "return { term: state.currentTerm, command };"

# After a success, `nextIndex` is the confirmed index itself, and a refusal can lower it to `matchIndex`.
next-without-plus-one:
  step: 5
  replace: |-
    Math.max(next, message.matchIndex + 1);
    } else if (next - 1 > match) {
  with: |-
    Math.max(next, message.matchIndex);
    } else if (next > match) {

# A heartbeat begins at the start of the log, so a follower with another log never refuses it.
heartbeat-from-the-start:
  step: 5
  replace: |-
    prevLogIndex,
    prevLogTerm: termAt(state.log, prevLogIndex) ?? 0,
  with: |-
    prevLogIndex: entriesAfter(state.log, prevLogIndex).length > 0 ? prevLogIndex : 0,
    prevLogTerm: entriesAfter(state.log, prevLogIndex).length > 0 ? (termAt(state.log, prevLogIndex) ?? 0) : 0,
