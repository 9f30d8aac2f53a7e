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

# The loop ends after the first new key.
return-for-continue:
  step: 2
  replace: "for (const [key, version] of Object.entries(gossip.entries)) merge(state.entries, key, version);"
  with: |-
    for (const [key, version] of Object.entries(gossip.entries)) {
      const isNew = !state.entries[key];
      merge(state.entries, key, version);
      if (isNew) return;
    }
