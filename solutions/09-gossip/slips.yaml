# `onProbe` still sets the status suspect directly, which starts no timer.
probe-not-changed:
  step: 5
  replace: "if (state.probe) accuse(state, state.probe.target, 'suspect', world);"
  with: |-
    const silent = state.probe && state.members[state.probe.target];
    if (silent?.status === 'alive') silent.status = 'suspect';
