# `onProbe` still sets the status suspect directly, which starts no timer.
probe-not-changed:
  step: 5
  replace: "if (state.probe) accuse(state, state.probe.target, 'suspect', world);"
  with: |-
    const silent = state.probe && state.members[state.probe.target];
    if (silent?.status === 'alive') silent.status = 'suspect';

# `onProbe` returns after it has found a suspect, and pings no member in this period.
returns-after-suspecting:
  step: 1
  replace: "if (silent?.status === 'alive') silent.status = 'suspect';"
  with: |-
    if (silent?.status === 'alive') {
      silent.status = 'suspect';
      state.probe = null;
      return;
    }

# `onAck` returns for an ack that is not for its own probe, before it looks at `state.relays`.
returns-before-forwarding:
  step: 2
  replace: "if (state.probe?.sequence === sequence) state.probe = null;"
  with: |-
    if (state.probe?.sequence !== sequence) return;
    state.probe = null;

# `onIndirectPing` pings the requester instead of the target.
pings-the-requester:
  step: 2
  replace: |-
    world.send(target, { kind: 'ping', sequence: state.sequence });
    state.relays.push(
  with: |-
    world.send(from, { kind: 'ping', sequence: state.sequence });
    state.relays.push(

# `onProbe` chooses from `state.probeOrder`, but leaves the target in this list.
target-stays-in-the-round:
  step: 3
  replace: "draw(state.probeOrder, world)"
  with: "world.choose(state.probeOrder)"

# `onEvent` queues a new event, but does not store it.
event-not-stored:
  step: 7
  replace: "state.events.push(event);"
  with: ""
