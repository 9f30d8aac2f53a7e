# `onInstallSnapshot` sets and saves the snapshot and log, but does not restore the data and indexes.
no-restore:
  step: 4
  replace: "snapshots.onRestored(state, snapshot);"
  with: ""

# `onInstallSnapshot` returns early when its log already has the last entry, and so sends no reply.
returns-without-reply:
  step: 4
  replace: |-
    world.send(from, { kind: 'AppendEntriesReply', term, success: true, matchIndex: lastIndex });
    return;
  with: "return;"

# `onInstallSnapshot` refuses with <=, so it also refuses the current leader.
less-or-equal:
  step: 5
  replace: "if (message.term < term) {"
  with: "if (message.term <= term) {"

# `onInstallSnapshot` installs the snapshot, but keeps its old log.
log-not-replaced:
  step: 4
  replace: "state.log = logAfter(snapshot, []);"
  with: ""

# The follower sends the reply of step 5 unchanged, and so always requests part 0.
always-requests-part-0:
  step: 6
  replace: "nextChunk: chunks.length"
  with: "nextChunk: 0"

# `sendSnapshot` changes `data`, but still sends `chunk` 0.
chunk-stays-0:
  step: 6
  replace: "{ chunk, chunkCount"
  with: "{ chunk: 0, chunkCount"

# The check of the term uses the snapshot's term, so the current leader is refused.
compares-last-term:
  step: 5
  replace: "if (message.term < term) {"
  with: "if (lastTerm < term) {"
