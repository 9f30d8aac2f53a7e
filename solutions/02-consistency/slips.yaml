# `onEventualGet` keeps `value: null` of the sample.
sample-null-kept:
  step: 1
  replace: "state.entries[key]?.value ?? null"
  with: "null"

# For a new key, `newest` gets `undefined`. The error is thrown in `newest`, which is right.
newest-gets-undefined:
  step: 2
  replace: "known ? consistency.newest(known, version) : version"
  with: "consistency.newest(known, version)"
