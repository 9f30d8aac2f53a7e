# The decision is calculated, but the reply keeps `voteGranted: false` of the sample.
sample-false-kept:
  step: 3
  replace: "world.send(from, { kind: 'RequestVoteReply', term: state.currentTerm, voteGranted });"
  with: |-
    const term = state.currentTerm;
    world.send(from, { kind: 'RequestVoteReply', term, voteGranted: false });

# The node refuses with `<=`, so it also refuses a candidate of its own term.
refuses-its-own-term:
  step: 3
  replace: "message.term < state.currentTerm"
  with: "message.term <= state.currentTerm"

# The new rule is added after the vote is saved, so a refused candidate uses up the vote.
check-after-the-vote:
  step: 4
  replace: |-
    const voteGranted = mayVote(state, from, message);
    if (voteGranted) {
      state.votedFor = from;
      world.save({ votedFor: state.votedFor });
    }
  with: |-
    const isFree = state.votedFor === null || state.votedFor === from;
    let voteGranted = message.term === state.currentTerm && isFree;
    if (voteGranted) {
      state.votedFor = from;
      world.save({ votedFor: state.votedFor });
    }
    if (!isUpToDate(message, state)) voteGranted = false;

# After the refusal there is no `return`, so the node also grants its vote.
no-return-after-refusal:
  step: 4
  replace: "const voteGranted = mayVote(state, from, message);"
  with: |-
    if (!isUpToDate(message, state))
      world.send(from, { kind: 'RequestVoteReply', term: state.currentTerm, voteGranted: false });
    const isFree = state.votedFor === null || state.votedFor === from;
    const voteGranted = message.term === state.currentTerm && isFree;

# `onElectionTimeout` does not call `checkMajority`.
timeout-does-not-count:
  step: 5
  replace: |-
    });
    checkMajority(state, world);
  with: "});"

# `onElectionTimeout` returns on every node except the leader.
guard-reversed:
  step: 2
  replace: "=== 'leader'"
  with: "!== 'leader'"

# `onRequestVote` stores the node's own name, as in step 2.
votes-for-me:
  step: 3
  replace: "state.votedFor = from;"
  with: "state.votedFor = state.me;"

# The requests have the term from before it was raised.
term-raised-after-send:
  step: 2
  replace: |-
    if (state.role.kind === 'leader') return;
    state.currentTerm += 1;
    state.votedFor = state.me;
    world.save({ currentTerm: state.currentTerm, votedFor: state.votedFor });
    state.role = { kind: 'candidate', votes: [state.me] };
    world.setTimer('election', electionTimeout.min, electionTimeout.max);
    for (const peer of state.peers)
      world.send(peer, {
        kind: 'RequestVote',
        term: state.currentTerm,
  with: |-
    if (state.role.kind === 'leader') return;
    const term = state.currentTerm++;
    state.votedFor = state.me;
    world.save({ currentTerm: state.currentTerm, votedFor: state.votedFor });
    state.role = { kind: 'candidate', votes: [state.me] };
    world.setTimer('election', electionTimeout.min, electionTimeout.max);
    for (const peer of state.peers)
      world.send(peer, {
        kind: 'RequestVote',
        term,
