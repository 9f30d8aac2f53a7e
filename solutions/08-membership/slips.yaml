# `canChange` checks the term of the last entry of the log instead of the entry at commitIndex.
last-entry-term:
  step: 3
  replace: "if (termAt(state.log, state.commitIndex) !== state.currentTerm) return false;"
  with: "if (termAt(state.log, lastIndex(state.log)) !== state.currentTerm) return false;"

# `onChangeMembers` adds each unknown node, even for a request to remove it.
adds-for-any-request:
  step: 2
  replace: "message.change === 'add' && !isMember"
  with: "!isMember"

# `majorityIndex` never returns less than `commitIndex`.
at-least-commit-index:
  step: 5
  replace: "return stored.sort((a, b) => b - a)[Math.floor(stored.length / 2)] ?? 0;"
  with: "return Math.max(state.commitIndex, stored.sort((a, b) => b - a)[Math.floor(stored.length / 2)] ?? 0);"

# `majorityIndex` looks for the leader in `matchIndex` too.
leader-not-listed:
  step: 5
  replace: "(voter === state.me ? lastIndex(state.log) : (matchIndex[voter] ?? 0))"
  with: "matchIndex[voter] ?? 0"

# `logReceivers` drops the learners when it gets the former members.
only-former-members:
  step: 7
  replace: "return [...membersAt(state).members.learners, ...formerMembers(state)];"
  with: "return formerMembers(state);"
