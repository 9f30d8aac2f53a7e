/** Mistakes with updates, suspicions, events and leaving, in English. */
import type { Values } from '../../../texts/values.ts';
import {
  type Contest,
  isMixed,
  type Listed,
  type Statement,
  stated,
  type Transmitted,
  type Waited,
  whyItWins,
} from './values.ts';

type LateMessage = Values<'node' | 'from' | 'kind' | 'before' | 'after'>;

const lists = (member: string, entry: string): string =>
  entry === 'unknown' ? `has no entry for ${member}` : `lists ${member} as ${entry}`;

const fates: Readonly<Record<string, string>> = {
  alive: 'is running, and the network works',
  dead: 'crashed',
  left: 'left the cluster',
};

const contests = {
  newer: {
    reason:
      'Only n2 raises its incarnation, so the update is newer. If newer updates can lose, a running member can stay dead forever, or a crashed one alive.',
    hint: 'Does a condition refuse this update? Does a status decide although the incarnations differ? If the update wins, do you store its incarnation?',
  },
  older: {
    reason:
      'n2 has raised its incarnation since this update. If old updates can win, a late message brings a crashed member back, or removes a running one.',
    hint: 'Which condition accepts this update? Does a status decide although the incarnations differ?',
  },
  later: {
    reason:
      'Within one incarnation, a member is first alive, then a suspect, and then dead. If the earlier status can win, a crashed member stays in the list.',
    hint: 'The incarnations are equal here. Which status comes later in `statuses`, and does your comparison let it win?',
  },
  left: {
    reason:
      '`left` is the last thing that n2 itself reports. If another status can win, a member that left on purpose looks crashed or running.',
    hint: 'The incarnations are equal here. Where does your rule put `left` among the statuses?',
  },
};

export const updateMistakes = {
  'wrong-precedence': (values: { node: string } & Contest) => ({
    found: `${values.node} listed n2 as ${stated(values.known)}. Then an update said that n2 is ${stated(values.heard)}. Now ${values.node} ${lists('n2', stated(values.result))}.`,
    expected: `${values.node} lists n2 as ${stated(values.expected)}. ${contests[whyItWins(values)].reason}`,
    hint: isMixed(values)
      ? 'If an update wins, do you store both its status and its incarnation? Keep the entry of a dead member too.'
      : contests[whyItWins(values)].hint,
    suspect: 'onUpdate',
  }),
  'new-member-ignored': ({ node, member, status }: Listed) => ({
    found: `${node} did not know ${member}. Then an update said that ${member} is alive (incarnation 4). Now ${node} ${lists(member, status)}.`,
    expected: `${node} adds ${member} as alive (incarnation 4), because an \`alive\` update introduces a new member.`,
    hint: 'Does `onUpdate` store an update if its member has no entry yet?',
    suspect: 'onUpdate',
  }),
  'wrong-member': ({ node, member, accused, status }: Listed & { accused: string }) => ({
    found: `An update said that ${accused} is dead. Now ${node} lists another member, ${member}, as ${status}.`,
    expected: `${member} stays alive, because the update is only about ${accused}.`,
    hint: 'Do you change only the entry of `update.member`?',
  }),
  'changed-without-update': ({ node, from, kind, before, after }: LateMessage) => ({
    found: `${node} listed n2 as ${before}. Then it received a late \`${kind}\` without updates from ${from}. Now ${node} ${lists('n2', after)}.`,
    expected: `${node} still lists n2 as ${before}, because the message can be older than this entry. Only a newer update may change the entry.`,
    hint: 'Which line changes the entry of n2 when this message arrives? Does it skip a member that is `dead` or has `left`?',
  }),

  'not-refuted': (values: Statement & Values<'node' | 'kind', 'accused'>) => ({
    found: `${values.node} received an update about itself: ${values.node} is ${values.kind} (incarnation ${values.accused}). Now ${values.node} lists itself as ${stated(values)}.`,
    expected: `${values.node} stays alive, with an incarnation higher than ${values.accused}. Otherwise, the update wins at every other member, and they remove ${values.node} although it is running.`,
    hint:
      values.status === 'alive'
        ? `Would “${stated(values)}” win against this update by your rule of step 4? Does your code refute \`${values.kind}\`, and from which number does it calculate the new incarnation?`
        : `${values.node} is running, so this update is wrong. Does your code notice that a \`${values.kind}\` update is about \`state.me\`, and return before it stores the status?`,
    suspect: 'onUpdate',
  }),
  'refuted-again': ({ node, accused, before, after }: Values<'node', 'accused' | 'before' | 'after'>) => ({
    found: `${node} refuted a suspicion with incarnation ${accused}, and raised its incarnation to ${before}. Then only old updates about ${node} arrived, and its own \`alive\`. ${node} changed its incarnation again, to ${after}.`,
    expected: `${node} keeps incarnation ${before}, because this number already wins against the old updates. Otherwise, each refutation can cause another one.`,
    hint: 'Compare the update with your own incarnation. Which updates need no refutation?',
    suspect: 'onUpdate',
  }),
  'no-time-to-refute': ({ node, member, status, periods }: Waited) => ({
    found: `${member} became a suspect. Only ${periods} periods later, ${node} ${lists(member, status)}.`,
    expected: `${member} is still a suspect, because each new suspicion gives ${member} the full time to refute.`,
    hint: 'Which delay do you give the timer of each new suspect? Does another line declare it dead?',
  }),
  'never-dead': ({ node, member, status, periods }: Waited) => ({
    found: `${member} became a suspect and never refuted the suspicion. ${periods} periods later, ${node} ${lists(member, status)}.`,
    expected: `${node} lists ${member} as dead, because the time to refute is over. Repeated updates and failed probes do not extend this time.`,
    hint: 'Which line starts the timer of a new suspect, and can another line restart or stop it? What happens when the timer fires?',
  }),
  'own-suspect-never-dead': ({ node, member, status, periods }: Waited) => ({
    found: `${member} crashed, and answered no probe of ${node}. No other member reported this. ${periods} periods later, ${node} ${lists(member, status)}.`,
    expected: `${node} lists ${member} as dead, because a failed probe also starts the suspicion timer.`,
    hint: 'Does `onProbe` still set `status` itself? Then `onUpdate` starts no timer.',
    suspect: 'onProbe',
  }),
  'dead-despite-refutation': ({ node, member, status }: Listed) => ({
    found: `${member} was a suspect and refuted the suspicion in time. But later, ${node} listed ${member} as ${status}.`,
    expected: `${member} stays alive, because a refutation ends the suspicion.`,
    hint: 'Is the member still a suspect when its timer fires?',
    suspect: 'onSuspicionTimeout',
  }),
  'incarnation-raised-by-others': ({ node, member, known, ...entry }: Listed & Statement & { known: number }) => ({
    found: `An update said that ${member} is suspect (incarnation ${known}). ${member} sent no refutation. But now ${node} lists ${member} as ${stated(entry)}.`,
    expected: `the incarnation stays ${known}, because only ${member} itself may raise it. Otherwise, the accusation also wins against the refutation of ${member}.`,
    hint: 'Which incarnation do you store when a member becomes `suspect` or `dead`?',
    suspect: 'onSuspicionTimeout',
  }),

  'endless-messages': ({ steps, seconds }: { steps: number; seconds: number }) => ({
    found: `The members sent messages without end: the simulation ran ${steps} steps within ${seconds} s.`,
    expected: 'a few messages per member and second.',
  }),
  'no-agreement': ({ node, member, status, expected, seconds }: Listed & Values<'expected', 'seconds'>) => ({
    found: `${member} ${fates[expected]}. ${seconds} seconds later, ${node} ${lists(member, status)}.`,
    expected: `every running member lists ${member} as ${expected} by then.`,
    hint: 'Do the other members still probe this member? Do they accept and forward the newest update about it?',
  }),

  'too-many-updates': ({ updates, limit }: Values<'node', 'updates' | 'limit'>) => ({
    found: `\`selectUpdates\` returned ${updates} updates for one message. The argument \`limit\` was ${limit}.`,
    expected: `\`selectUpdates\` returns at most ${limit} updates, so that the message fits into a packet.`,
    hint: 'Does your result have at most `limit` items, just before you return it?',
  }),
  'sent-too-often': ({ node, update, times, limit }: Transmitted) => ({
    found: `${node} sent the update \`${update}\` in ${times} messages.`,
    expected: `${node} stops after about ${limit} messages. \`retransmitLimit\` returns this number.`,
    hint: 'When does your code increase or reset `sent`, and when does it remove an update from `state.outgoing`?',
  }),
  'never-silent': ({ node }: { node: string }) => ({
    found: `Nothing has changed for a long time, and ${node} still sends updates.`,
    expected: 'messages without updates.',
    hint: 'When does your code increase `sent`, and when does it remove an update from `state.outgoing`?',
  }),
  'update-waits': ({ node, update }: { node: string; update: string }) => ({
    found: `${node} had more updates than fit into one message. ${node} left out the update \`${update}\`. Instead, it sent another update that it had already sent more often.`,
    expected:
      'a full message contains the updates that were sent least often. Otherwise, a refutation can wait until its member is declared dead.',
    hint: 'Is this update in `state.outgoing`, with the right number in `sent`? In which order does `selectUpdates` choose?',
    suspect: 'selectUpdates',
  }),
  'old-news-again': ({ node, update, stored }: { node: string; update: string; stored?: string }) => ({
    found: `${node} sent the update \`${update}\`. ${!stored ? 'This update is neither a new event nor a new change in its member list.' : stored === update ? `${node} had already stored this, so its member list did not change.` : `But its own member list says \`${stored}\`.`}`,
    expected: `${node} sends only new events and the changes of its own list, exactly as it stored them. Otherwise, wrong or old updates keep travelling between the members, and take the room of the news.`,
    hint: 'Does your code forward an update that has changed nothing, or send a different update than it stored?',
  }),

  'event-count': ({ node, name, payload, time, times }: Values<'node' | 'name' | 'payload', 'time' | 'times'>) => ({
    found: `${node} received many similar events, some of them twice. One event had the name "${name}", the payload "${payload}" and the time ${time}. \`state.events\` ${times === 0 ? 'does not contain this event' : `contains this event ${times} times`}.`,
    expected:
      '`state.events` contains this event once. Two events are the same only if `time`, `name` and `payload` are all equal.',
    hint: 'Does `onEvent` store an event exactly when no stored event has the same three fields? Compare the fields, not the objects.',
    suspect: 'onEvent',
  }),
  'update-dropped': ({ node, update, times, limit, isQueued }: Transmitted & { isQueued?: boolean }) => ({
    found: `${node} had to spread the update \`${update}\`. ${node} ${times === 0 ? 'never sent this update' : `sent this update in only ${times} of its messages`}.`,
    expected: `${node} sends the update in about ${limit} messages, so that it very probably reaches all members. \`retransmitLimit\` returns this number.`,
    hint: isQueued
      ? 'The update is still in `state.outgoing`. Does `selectUpdates` choose it, and return the chosen updates as an array?'
      : 'Which line adds exactly this update to `state.outgoing`, with `sent: 0`? Which lines remove entries, and can they remove this one too early?',
    hintsOf: 'dissemination',
  }),
  'leaves-silently': ({ node, incarnation }: { node: string; incarnation: number }) => ({
    found: `${node} had incarnation ${incarnation}, and a client asked it to leave. ${node} sent no \`left\` update with incarnation ${incarnation} or higher.`,
    expected: `${node} sends \`${node} is left (incarnation ${incarnation})\`. Otherwise, the other members mark ${node} as dead.`,
    hint: 'Which update about itself does the member add to `state.outgoing`, and with which incarnation?',
    suspect: 'onLeave',
  }),
  'comes-back': ({ node, heard, status }: { node: string; heard: string; status: string }) => ({
    found: `A client asked ${node} to leave. Then an update said that ${node} is ${heard}. Now ${node} reports itself as ${status}.`,
    expected: `${node} keeps the status \`left\`, because a member that has left does not return or refute.`,
    hint: 'Does `onLeave` set this member’s own status directly? Does `onUpdate` check it first?',
    suspect: 'onUpdate',
  }),

  'no-doubt': ({ node, reason, periods }: { node: string; reason: 'probes-failed' | 'accused'; periods: number }) => ({
    found: `${reason === 'accused' ? `${node} refuted a suspicion` : `Three probes of ${node} failed in a row`}. Then ${node} waited only ${periods} s until its next probe.`,
    expected: `${node} waits longer than 1 s, because ${node} itself may be slow.`,
    hint: 'Do you call `changeHealthScore` after a failed probe, and also after a refutation?',
  }),
  'doubts-for-ever': ({ node, periods }: { node: string; periods: number }) => ({
    found: `Some probes of ${node} failed, and then 13 probes in a row succeeded. ${node} still waits ${periods} s between two probes.`,
    expected: `${node} waits only 1 s again, because each successful probe lowers the health score.`,
    hint: 'Does `onAck` call `changeHealthScore` with -1?',
    suspect: 'onAck',
  }),
  'suspect-not-told': ({ node, member }: { node: string; member: string }) => ({
    found: `${node} lists ${member} as suspect. ${node} sent an ack to ${member} without the \`suspect\` update about ${member}.`,
    expected: `every message to ${member} contains this update, so that ${member} can refute in time.`,
    hint: 'Does `selectUpdates` return the suspicion if `to` is a suspect?',
    suspect: 'selectUpdates',
  }),
  'more-accusers-change-nothing': ({ node, member, first, last }: Values<'node' | 'member', 'first' | 'last'>) => ({
    found: `When one member suspected ${member}, ${node} marked ${member} as dead after ${first} s. When three members suspected ${member}, ${node} waited ${last} s.`,
    expected: `${node} waits less than ${first} s with three accusers, because they confirm the suspicion.`,
    hint: 'Do you add a new accuser to `accusers`, and set the timer again? Does the entry have `suspectedAt`?',
    suspect: 'onUpdate',
  }),
  'accuser-counts-twice': (values: Record<'node' | 'member', string> & Record<'once' | 'repeated', number>) => ({
    found: `${values.node} gives the suspect ${values.member} ${values.once} s to refute, and ${values.repeated} s if the same accuser repeats its accusation.`,
    expected: 'the same time. Only another accuser confirms the suspicion.',
    hint: 'Do you check that `update.from` is not in `accusers` yet?',
    suspect: 'onUpdate',
  }),
  'accuser-not-forwarded': ({ node, member, accuser }: { node: string; member: string; accuser: string }) => ({
    found: `${node} received the update that ${accuser} also accuses the suspect ${member}, but did not forward it.`,
    expected:
      'the accusations of the second and the third accuser are forwarded too. Other members need them to shorten the time.',
    hint: 'Do you call `spread` for each accuser that you add?',
    suspect: 'onUpdate',
  }),
};
