/** The English texts of stage 09: what each scene shows, and what each rule prevents. */

export const en = {
  scenes: {
    'ping-and-ack': {
      before: 'n3 has crashed. n1 pings no member, and still lists n3 as alive.',
      after: 'n3 has crashed. n1 gets no ack from n3, and suspects it.',
      matters: 'A crashed member cannot report its crash, so the others must notice its missing acks.',
    },
    'indirect-ping': {
      before: 'Only the link from n1 to n3 is broken, but n1 suspects the healthy n3.',
      after: 'The link from n1 to n3 is broken. n2 pings n3 for n1, so n3 stays alive.',
      matters: 'A missing ack can also mean a broken link, so n1 tries another path first.',
    },
    'round-robin': {
      before: 'n1 knows four other members. Its first four pings leave out {missed}.',
      after: 'n1 knows four other members. Its first four pings reach each of them once.',
      matters: 'Each round reaches every member, so a crash is noticed within a known time.',
    },
    precedence: {
      before: 'n1 receives the news that n3 is dead, but still lists it as alive.',
      harm: 'n1 learns that n3 is dead. A delayed update then makes the crashed n3 alive again.',
      after: 'n1 learns that n3 is dead. A delayed update says that n3 is alive, and changes nothing.',
      matters: 'News arrives in any order, so the members agree only if the order does not matter.',
    },
    refutation: {
      before: 'n1 pauses briefly, and n2 suspects it. Your member n1 does not object, so n2 declares it dead.',
      after: 'n2 suspects your member n1. n1 raises its incarnation, and n2 lists it as alive again.',
      matters: 'A slow member looks like a crashed one, so a suspect gets time to object.',
    },
    dissemination: {
      before: 'One of 30 members learns that another one has left. No ping or ack carries the news to the other 29.',
      after: 'One of 30 members learns that another one has left. After {periods} periods, all of them know it.',
      matters: 'News travels on the pings and acks that members send anyway: about two messages per member and period.',
    },
    'events-and-leave': {
      before: 'n1 should send an event and leave. The others store no event, and still list n1 as alive.',
      after: 'n1 sends an event and leaves. The others store the event once, and list n1 as left.',
      matters: 'A member that leaves without saying so looks crashed, and causes a false alarm.',
    },
  },
  prevents: {
    'ping-and-ack': 'Without this rule, a crashed member stays in the list, or a healthy one is suspected.',
    'indirect-ping': 'Without this rule, one broken link makes a healthy member a suspect, or a crash goes unnoticed.',
    'round-robin': 'Without this rule, a crash can stay unnoticed for a long time.',
    precedence: 'If the wrong message decides, a member that is gone comes back, or a living one is missing.',
    refutation: 'Without this rule, a living member is declared dead, or a suspicion or its refutations never end.',
    dissemination: 'Without this rule, news misses members or comes late, or needless updates fill the messages.',
    'events-and-leave':
      'Without this rule, members drop or repeat events, or one that has left looks crashed or alive.',
    'random-faults': 'Without this rule, the members can still disagree after the network has recovered.',
    lifeguard: 'Without this rule, a slow member can declare healthy ones dead, or a real crash is noticed late.',
  },
};
