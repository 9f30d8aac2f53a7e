/** The texts of the scenes of stages 06 to 12 in English. */

export const laterSceneTextsEn = {
  snapshots: {
    content: {
      before: 'After twelve writes to three keys, the log has {entries} entries, and no node takes a snapshot.',
      after: 'After twelve writes to three keys, n1 has a snapshot of the entries up to {last}.',
    },
    'last-included': {
      before: 'n1 writes snapshots, but does not store them. Its log keeps all {entries} entries.',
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
      before: 'The disconnected leader n1 is asked to remove n2 and n3, and ignores this. The others elect n2.',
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
    'perfect-secrecy': {
      before: 'The first and the last letter of "test" are equal, and each single share reveals this.',
      after: 'The first and the last letter of "test" are equal, but the shares do not show it.',
    },
  },
  'log-store': {
    'save-and-restore': {
      before: 'A node saves its vote for n2 and restarts. The vote is gone.',
      after: 'A node saves its vote for n2 and restarts. It still knows the vote.',
    },
    durable: {
      before: 'A node saves its vote for n2, and the power fails. The node forgets the vote, and can vote again.',
      after: 'A node saves its vote for n2, and the power fails. The vote survives.',
    },
    'group-commit': {
      before: '100 saves arrive at once, and need {syncs} syncs.',
      after: '100 saves arrive at once, and share their syncs. Syncs needed: {syncs}.',
    },
    close: {
      before: 'The log is closed, but still accepts a save. The process can end before it is written.',
      after: 'The log is closed, and refuses another save.',
    },
    'all-or-nothing': {
      before: 'A power failure tears the last record. The node cannot start.',
      after: 'A power failure tears the last record. The node starts with its earlier vote.',
    },
    'damaged-middle': {
      before: 'An earlier record is damaged. The node starts without the vote in it, and can vote again.',
      after: 'An earlier record is damaged. The node refuses to start.',
    },
    'disk-full': {
      before:
        'A killed process leaves a vote in the cache. The next process reads it, and then a power failure removes it.',
      after: 'A killed process leaves a vote in the cache. The next process reads it, and it survives a power failure.',
    },
  },
  coordinates: {
    distance: {
      before: 'Two members are 100 ms apart on the map, each with a height of 5 ms. Your file has no estimate.',
      after: 'Two members are 100 ms apart on the map, each with a height of 5 ms. Your estimate is 110 ms.',
    },
    spring: {
      before: 'A force of 20 ms pulls at a member, but it does not move.',
      after: 'A force of 20 ms pulls a member from 100 ms away to 80 ms away.',
    },
    'random-direction': {
      before: 'Two new members are at the same point. A push makes the position `NaN`.',
      after: 'Two new members are at the same point. A push of 20 ms separates them.',
    },
    confidence: {
      before: 'Twenty cloud regions ping each other 100 times, but all stay at one point.',
      after: 'Twenty cloud regions ping each other 100 times, and your map takes shape.',
    },
    'invalid-data': {
      before: 'A broken member sends `NaN`, and your member’s position becomes `NaN` too.',
      after: 'A broken member sends `NaN`, and your member stays where it is.',
    },
    'latency-filter': {
      before: 'After three pings of 100 ms, one takes 2 s. It moves your member by {moved} ms.',
      after: 'After three pings of 100 ms, one takes 2 s. Your member ignores it.',
    },
    adjustment: {
      before: 'Twenty pings take longer than the map says, and the adjustment stays at 0.',
      after: 'Twenty pings take longer than the map says, so your member adds {adjustment} ms to its estimates.',
    },
  },
  scheduling: {
    'bin-packing': {
      before: 'A small task fits on both machines, and your file cannot compare them.',
      after: 'A small task fits on both machines. Your score prefers m1, so m2 stays free for a large task.',
    },
    affinity: {
      before: 'The job web has two tasks, and your score puts both on m1. One crash stops the job.',
      after: 'The job web has two tasks, and your score puts the second one on m2.',
    },
    'few-candidates': {
      before: 'Two of three machines have room for a task, but your file selects none.',
      after: 'Your file skips the full m1, compares m2 and m3, and selects m3.',
    },
    'one-pass': {
      before: 'A report and the more important shop wait for one machine. Neither starts.',
      after: 'A report and the more important shop wait for one machine. The shop starts, although it came later.',
    },
    'optimistic-commit': {
      before: 'Two schedulers each plan 6 of the 8 CPUs of m1. Neither task starts.',
      harm: 'Two schedulers each plan 6 of the 8 CPUs of m1. Both tasks start, and overload it.',
      after: 'Two schedulers each plan 6 of the 8 CPUs of m1. The first task starts, and the second is rejected.',
    },
  },
};
