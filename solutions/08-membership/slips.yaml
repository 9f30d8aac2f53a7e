# `canChange` checks the term of the last entry of the log instead of the entry at commitIndex.
last-entry-term:
  step: 3
  replace: "if (termAt(state.log, state.commitIndex) !== state.currentTerm) return false;"
  with: "if (termAt(state.log, lastIndex(state.log)) !== state.currentTerm) return false;"
