/** Mistakes with updates, suspicions, events and leaving, in English. */
import type { Statement, Transmitted, Waited } from './values.ts';

export const updateMistakes = {
  'wrong-precedence': (values: { node: string } & Record<'known' | 'heard' | 'result' | 'expected', Statement>) => ({
    found: `${values.node} listed n2 as ${stated(values.known)}. Then an update said that n2 is ${stated(values.heard)}. Now ${values.node} lists n2 as ${stated(values.result)}.`,
    expected: `${values.node} lists n2 as ${stated(values.expected)}, because ${values.known.incarnation === values.heard.incarnation ? 'the higher status wins if the incarnations are equal' : 'the higher incarnation wins'}.`,
    hint: 'Compare the incarnations first, then the statuses. `from` does not matter. If the update wins, do you store both?',
  }),
  'new-member-ignored': ({ node, member, status }: { node: string; member: string; status: string }) => ({
    found: `${node} received the update that ${member} has joined, but lists it as ${status}.`,
    expected: 'alive (incarnation 4), as in the update.',
    hint: 'Which entry of `state.members` does an update change? What if it does not exist yet?',
  }),
  'wrong-member': (values: Record<'node' | 'member' | 'accused' | 'status', string>) => ({
    found: `${values.node} received the update that ${values.accused} is dead, and now lists ${values.member} as ${values.status}.`,
    expected: `only the entry of ${values.accused} changes.`,
    hint: 'Which entry of `state.members` does an update change? What if it does not exist yet?',
  }),

  'not-refuted': (values: Record<'node' | 'kind' | 'status', string> & Record<'accused' | 'incarnation', number>) => ({
    found: `${values.node} received an update about itself: ${values.kind} (incarnation ${values.accused}). Now it lists itself as ${values.status} (incarnation ${values.incarnation}).`,
    expected: `\`alive\` with an incarnation above ${values.accused}. A lower incarnation does not override the accusation.`,
    hint: 'A member refutes `suspect`, `dead` and `left` about itself. Does it stay `alive`, and is its new incarnation higher than that of the update?',
    suspect: 'onUpdate',
  }),
  'refuted-again': (values: { node: string } & Record<'accused' | 'before' | 'after', number>) => ({
    found: `${values.node} had refuted incarnation ${values.accused}. It received only old updates about itself, and changed its incarnation from ${values.before} to ${values.after}.`,
    expected: `incarnation ${values.before}, which already overrides the accusation.`,
    hint: 'Compare the update with your own incarnation. Which updates need no refutation?',
    suspect: 'onUpdate',
  }),
  'no-time-to-refute': ({ node, member, status, periods }: Waited) => ({
    found: `${member} was suspected, and ${periods} periods later ${node} lists it as ${status}.`,
    expected: '`suspect`. A refutation takes a few periods to arrive. `remainingSuspicion` returns the right time.',
    hint: 'When do you set `suspectedAt` and the timer of a suspect? What happens when the timer fires?',
  }),
  'never-dead': ({ node, member, status, periods }: Waited) => ({
    found: `${member} became a suspect ${periods} periods ago and never refuted the suspicion. ${node} now lists it as ${status}.`,
    expected: '`dead`, because its time to refute has passed. This time counts from the first accusation.',
    hint: 'When do you set `suspectedAt` and the timer of a suspect? What happens when the timer fires?',
  }),
  'dead-despite-refutation': ({ node, member, status }: { node: string; member: string; status: string }) => ({
    found: `${member} refuted the suspicion in time. When the old timer was due, ${node} listed it as ${status}.`,
    expected: '`alive`, because a refutation ends the suspicion.',
    hint: 'Is the member still a suspect when its timer fires?',
    suspect: 'onSuspicionTimeout',
  }),
  'incarnation-raised-by-others': ({
    node,
    member,
    known,
    status,
    incarnation,
  }: Statement & { node: string; member: string; known: number }) => ({
    found: `${node} received the update that ${member} is suspect (incarnation ${known}). No refutation arrived, and ${node} now lists it as ${status} (incarnation ${incarnation}).`,
    expected: `incarnation ${known}. Only ${member} itself raises its incarnation.`,
    hint: 'Which incarnation do you store when a member becomes `suspect` or `dead`?',
    suspect: 'onSuspicionTimeout',
  }),
  'handler-threw': () => ({ found: 'A handler threw an error.', expected: 'no error.' }),
  'endless-messages': ({ steps, seconds }: { steps: number; seconds: number }) => ({
    found: `The members did ${steps} steps within ${seconds} s.`,
    expected: 'a few messages per member and second.',
  }),
  'no-agreement': (values: Record<'node' | 'member' | 'status' | 'expected', string> & { seconds: number }) => ({
    found: `After ${values.seconds} s, ${values.node} lists ${values.member} as ${values.status}.`,
    expected: `\`${values.expected}\` on all members.`,
    hint: 'Do the others still probe this member? Find the last update about it in the events. Which member should have sent or accepted a newer one?',
  }),

  'too-many-updates': ({ node, updates, limit }: { node: string; updates: number; limit: number }) => ({
    found: `${node} put ${updates} updates into a message.`,
    expected: `at most ${limit}, so that the message fits into a packet.`,
    hint: 'Does your result have at most `limit` items, also after you have added one?',
  }),
  'sent-too-often': ({ node, update, times, limit }: Transmitted) => ({
    found: `${node} sent the update \`${update}\` in ${times} messages.`,
    expected: `${node} sends this update in about ${limit} messages. \`retransmitLimit\` returns this number.`,
    hint: 'When does your code increase or reset `sent`, and when does it remove an update from `state.outgoing`?',
  }),
  'never-silent': ({ node }: { node: string }) => ({
    found: `Nothing has changed for a long time, and ${node} still sends updates.`,
    expected: 'messages without updates.',
    hint: 'When does your code increase `sent`, and when does it remove an update from `state.outgoing`?',
  }),
  'update-waits': ({ node, update }: { node: string; update: string }) => ({
    found: `${node} left \`${update}\` out of a full message, but included an update that it had sent more often.`,
    expected: 'the updates that were sent least often go first.',
    hint: 'Is this update in `state.outgoing`, with the right number in `sent`? In which order does `selectUpdates` choose?',
  }),
  'old-news-again': ({ node, update }: { node: string; update: string }) => ({
    found: `${node} sent \`${update}\`, which is neither a new change of its member list nor a new event.`,
    expected: 'only updates that changed something. Otherwise, the members can forward an update forever.',
    hint: 'Does your code forward an update that has changed nothing, or send a different update than it stored?',
  }),

  'event-count': (values: Record<'node' | 'name' | 'payload', string> & Record<'time' | 'times', number>) => ({
    found: `${values.node} received the event "${values.name}" with the payload "${values.payload}" and the time ${values.time}. \`state.events\` ${values.times === 0 ? 'does not contain it' : `contains it ${values.times} times`}.`,
    expected: 'it is stored once. Two events are the same only if time, name and payload are all equal.',
    hint: 'Do you compare a new event with all stored events? Compare `time`, `name` and `payload` separately.',
  }),
  'update-dropped': ({ node, update, times, limit }: Transmitted) => ({
    found: `${node} sent the update \`${update}\` in ${times} of its messages, and now sends no more updates.`,
    expected: `${node} sends this update in about ${limit} messages. \`retransmitLimit\` returns this number.`,
    hint: 'Which line adds this update to `state.outgoing`, with `sent: 0`? Which lines remove entries, and can they remove this one too early?',
    hintsOf: 'dissemination',
  }),
  'leaves-silently': ({ node, incarnation }: { node: string; incarnation: number }) => ({
    found: `${node} was asked to leave, but sent no \`left\` update with its incarnation ${incarnation}.`,
    expected: `${node} sends this update. Otherwise, the other members mark ${node} as dead.`,
    hint: 'Which update about itself does the member add to `state.outgoing`, and with which incarnation?',
    suspect: 'onLeave',
  }),
  'comes-back': ({ node, heard, status }: { node: string; heard: string; status: string }) => ({
    found: `${node} has left. It received the update that it is ${heard}, and now lists or announces itself as ${status}.`,
    expected: '`left`. A member that leaves does not refute.',
    hint: 'Does `onLeave` change this member’s own status? Do you check it before you refute?',
    suspect: 'onUpdate',
  }),

  'no-doubt': ({ node, reason, periods }: { node: string; reason: 'probes-failed' | 'accused'; periods: number }) => ({
    found:
      reason === 'accused'
        ? `${node} was suspected and waits ${periods} period until its next probe.`
        : `Three probes of ${node} failed in a row, and it waits ${periods} period until its next probe.`,
    expected: 'more than 1 period. A member that seems to be slow waits longer for the others.',
    hint: 'Do you call `changeHealthScore` after a failed probe, and also after a refutation?',
  }),
  'doubts-for-ever': ({ node, periods }: { node: string; periods: number }) => ({
    found: `All probes of ${node} succeed again, but it still waits ${periods} periods until its next probe.`,
    expected: '1 period.',
    hint: 'Which event lowers the health score?',
    suspect: 'onAck',
  }),
  'suspect-not-told': ({ node, member }: { node: string; member: string }) => ({
    found: `${node} suspects ${member}. It sent ${member} a message without this suspicion.`,
    expected: `the suspicion in each message to ${member}, so that it can refute in time.`,
    hint: '`selectUpdates` knows the receiver. What if the receiver is a suspect?',
  }),
  'more-accusers-change-nothing': (values: Record<'node' | 'member', string> & Record<'first' | 'last', number>) => ({
    found: `With one accuser, ${values.node} gives ${values.member} ${values.first} s to refute; with three accusers, ${values.last} s.`,
    expected: 'less time with more accusers.',
    hint: 'A suspect is accused again. Is the sender already in `accusers`? What must happen if not?',
    suspect: 'onUpdate',
  }),
  'accuser-counts-twice': (values: Record<'node' | 'member', string> & Record<'once' | 'repeated', number>) => ({
    found: `${values.node} gives the suspect ${values.member} ${values.once} s to refute, and ${values.repeated} s if the same accuser repeats its accusation.`,
    expected: 'the same time. Only another accuser confirms the suspicion.',
    hint: 'A suspect is accused again. Is the sender already in `accusers`? What must happen if not?',
    suspect: 'onUpdate',
  }),
  'accuser-not-forwarded': ({ node, member, accuser }: { node: string; member: string; accuser: string }) => ({
    found: `${node} received the update that ${accuser} also accuses the suspect ${member}, but did not forward it.`,
    expected:
      'the accusations of the second and the third accuser are forwarded too. Other members need them to shorten the time.',
    hint: 'A suspect is accused again. Is the sender already in `accusers`? What must happen if not?',
    suspect: 'onUpdate',
  }),
};

const stated = ({ status, incarnation }: Statement): string =>
  status === 'unknown' ? status : `${status} (incarnation ${incarnation})`;
