/** The texts of the scenes of stages 07, 08, 09 and 11 in English. */

export const storySceneTextsEn = {
  snapshots: {
    content: {
      before: 'After twelve writes to three keys, the log has {entries} entries, and no node takes a snapshot.',
      after: 'After twelve writes to three keys, n1 has a snapshot of the entries up to {last}.',
    },
    'last-included': {
      before: 'n1 takes snapshots, but its log keeps all {entries} entries.',
      after: 'A snapshot replaces the entries up to {last} in the log of n1. No write is lost.',
    },
    restart: {
      before: 'n2 restarts with a snapshot on its disk, and has lost all keys.',
      after:
        'n2 restarts, and reads its keys from the snapshot. It applies the later entries after the next heartbeat.',
    },
    install: {
      before: 'n3 returns after twelve writes. The leader has removed the entries that it needs, so n3 stays empty.',
      after: 'n3 returns after twelve writes. It receives the snapshot, and then has the same data as the leader.',
    },
    'outdated-snapshot': {
      before: 'n3 has voted for the new leader n2, but lets the outdated leader n1 replace its log.',
      after: 'n3 has voted for the new leader n2. It refuses the snapshot of the outdated leader n1, which steps down.',
    },
    chunks: {
      before: 'Each part of the snapshot arrives twice, and n3 installs wrong data.',
      after: 'Each part of the snapshot arrives twice. n3 still installs the same data as the leader has.',
    },
  },
  membership: {
    'current-members': {
      before: 'The log of n1 removes n3, but n1 still counts n3 as a peer.',
      after: 'The log of n1 removes n3. n1 uses the new members at once, before the entry is committed.',
    },
    'one-at-a-time': {
      before: 'An operator asks n1 to remove n2 and n3. Nothing changes.',
      harm: 'n1 removes n2 and n3 at once, and commits x=A alone. n2 and n3 are still a majority of the old members, and commit x=B.',
      after:
        'The disconnected leader n1 is asked to remove n2 and n3, and accepts only the first change. So it cannot commit x=A alone, while the others commit x=B.',
    },
    'own-term-first': {
      before:
        'n1 begins to remove n4. The next leader n2 removes n1, and commits x=A with n4. n1 then wins with n3, and the committed x=A is lost.',
      after:
        'n1 begins to remove n4. The next leader n2 refuses another change, so it cannot commit x=A with n4 alone. n1 returns, and no committed write is lost.',
    },
    'learners-first': {
      before: 'n4 is added as a learner, but it never receives the log.',
      after: 'n4 is added as a learner, receives the log, and becomes a voter.',
    },
    'majority-of-voters': {
      before:
        'n1 removes itself, and still counts its own copy. It commits x=A, although only one of the two voters stores it.',
      after: 'n1 removes itself. Only one of the two voters stores x=A, so n1 does not commit it yet.',
    },
    'removed-leader': {
      before: 'The removal of n1 is committed, but n1 is still the leader.',
      after: 'The removal of n1 is committed. n1 steps down, and n2 becomes the leader.',
    },
    'disruptive-servers': {
      before: 'n3 misses its own removal and starts an election. The working leader n1 steps down.',
      after: 'n3 misses its own removal and starts an election. n1 ignores the request, and stays the leader.',
    },
  },
  gossip: {
    'ping-and-ack': {
      before: 'n3 has crashed. Ten seconds later, n1 still lists it as alive.',
      after: 'n3 has crashed. n1 gets no ack from n3, and suspects it.',
    },
    'indirect-ping': {
      before: 'Only the link from n1 to n3 is broken, but n1 suspects the healthy n3.',
      after: 'The link from n1 to n3 is broken. n2 pings n3 for n1, so n3 stays alive.',
    },
    'round-robin': {
      before: 'n1 knows five other members. Its first five pings leave out {missed}.',
      after: 'n1 knows five other members. Its first five pings reach each of them once.',
    },
    precedence: {
      before: 'n1 receives the news that n3 is dead, but still lists it as alive.',
      after: 'n1 receives the news that n3 is dead. An older update arrives later, and changes nothing.',
    },
    refutation: {
      before:
        'Your member n1 pauses briefly. n2 and n3, which run the reference solution, declare the healthy n1 dead.',
      after:
        'Your member n1 pauses briefly. n2 and n3, which run the reference solution, suspect it. n1 raises its incarnation, and stays alive.',
    },
    dissemination: {
      before: 'n1 learns that n3 has left. The other four members do not get this news.',
      after: 'n1 learns that n3 has left. After {seconds} s, all five members know it.',
    },
    'events-and-leave': {
      before: 'n1 should send an event and leave. The event is lost, and the others think that n1 has crashed.',
      after: 'n1 sends an event and leaves. The others store the event once, and list n1 as left.',
    },
  },
  'secret-sharing': {
    bytes: {
      before: '200 · 100 does not fit into a byte, and your file has no other way to calculate it.',
      after: 'In GF(256), 200 · 100 is the byte {product}. Dividing it by 100 gives 200 again.',
    },
    polynomials: {
      before: 'A parabola hides the secret 42 at x = 0. Your file cannot find it yet.',
      after: 'Three points of a parabola give the secret 42. Two points give the wrong value {two}.',
    },
    'split-and-combine': {
      before: 'Your file cannot split and recover the secret "test" yet.',
      after: 'Your file splits "test" into three shares, and recovers it from them.',
    },
    limits: {
      before: 'With a threshold of 1, each share contains the secret in plain text.',
      after: 'With a threshold of 1, each share would be the secret. Your `split` refuses this.',
    },
  },
};
