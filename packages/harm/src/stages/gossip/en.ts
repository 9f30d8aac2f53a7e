/** The English texts of stage 09: what each scene shows, and what each rule prevents. */

export const en = {
  scenes: {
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
  prevents: {
    'ping-and-ack': 'Without this rule, a crashed member stays in the list, or a healthy one is suspected.',
    'indirect-ping': 'Without this rule, one broken link is enough to make a healthy member a suspect.',
    'round-robin': 'Without this rule, a crash can stay unnoticed for a long time.',
    precedence: 'If the order of arrival decides, an old update brings a dead member back, or removes a living one.',
    refutation:
      'Without this rule, a member that only paused is declared dead, or a crashed one stays a suspect forever.',
    dissemination: 'News that is sent too rarely misses members, and news that is sent forever fills every message.',
    'events-and-leave':
      'Without this rule, a deployment runs twice or never, and a member that has left looks crashed.',
    'random-faults': 'Without this rule, the members still disagree after the network has recovered.',
    lifeguard: 'Without this rule, one overloaded member declares many healthy ones dead.',
  },
};
