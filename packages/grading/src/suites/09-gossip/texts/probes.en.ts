/** Mistakes with pings and acks, in English. */
import type { Values } from '../../../texts/values.ts';
import type { Accused, Relayed } from './values.ts';

type Asked = Values<'node' | 'target', 'expected'> & { helpers: string[] };
type Forwarded = Relayed & { expected: number; sent: number | null };
type Pinged = Values<'node' | 'from', 'sequence' | 'acks'> & { hasLeft?: boolean };

const liveTarget = 'Is each possible target in `liveMembers(state)`, as that list is now?';

const roundHint =
  'In each period, does `state.probeOrder` lose exactly the target, and the members that are neither alive nor suspect? Do you fill it only when it is empty, with all live members?';

export const probeMistakes = {
  'ping-without-ack': ({ node, from, sequence, acks }: Pinged) => ({
    found: `${from} sent a ping with the sequence number ${sequence}. ${node} sent ${acks === 0 ? 'no ack' : `${acks} acks`} with this number.`,
    expected: `${node} sends exactly one ack with the number ${sequence}. Every ping gets an ack, even a repeated ping.`,
    hint: 'Does `onPing` reply to every ping from every sender? Which number does it put into the ack?',
    suspect: 'onPing',
  }),
  'no-ping': ({ node, pinged }: { node: string; pinged: string[] }) => ({
    found: `A period began. ${pinged.length === 0 ? `${node} sent no ping` : pinged.includes(node) ? `${node} pinged itself` : `${node} pinged ${pinged[0]}, which is no longer alive or suspect`}.`,
    expected: `${node} pings one other member that is alive or suspect. Without pings, a crash stays unnoticed.`,
    hint: pinged.length === 0 ? 'Does `onProbe` reach `world.send`, with or without a previous probe?' : liveTarget,
    suspect: 'onProbe',
  }),
  'several-pings': ({ node, pings }: { node: string; pings: number }) => ({
    found: `A period began, and ${node} sent ${pings} pings to live members.`,
    expected: 'one ping per period.',
    hint: 'How often does your `onProbe` call `world.send`?',
    suspect: 'onProbe',
  }),
  'number-used-twice': ({ node, sequence }: { node: string; sequence: number }) => ({
    found: `${node} used the sequence number ${sequence} for two pings.`,
    expected: 'each ping has a new number. Otherwise, a late ack could confirm the wrong ping.',
    hint: 'Which line increases `state.sequence`?',
    suspect: 'onProbe',
  }),
  'accused-despite-ack': ({ node, target, status }: Accused) => ({
    found: `${node} pinged ${target}, and the ack arrived in time. Now ${node} lists ${target} as ${status}.`,
    expected: `${target} stays alive, because the probe succeeded.`,
    hint: 'Does `onAck` clear `state.probe`? Does `onProbe` check it before it starts the next probe?',
  }),
  'accused-at-once': ({ node, target, status }: Accused) => ({
    found: `${node} has just sent a ping to ${target}, but already lists it as ${status}.`,
    expected: `\`alive\`, because ${target} has until the end of the period to reply.`,
    hint: 'Do you check `state.probe` before the next ping, and clear it even if there is no member to ping?',
    suspect: 'onProbe',
  }),
  'silence-ignored': ({ node, target, status }: Accused) => ({
    found: `${node} pinged ${target}, and no ack arrived. Then the next period began. Now ${node} lists ${target} as ${status}.`,
    expected: `${node} lists ${target} as suspect. The probe failed, but ${target} may only be slow.`,
    hint: 'Is `state.probe` still set when `onProbe` checks it? Follow the code from there: which line should store `suspect`?',
  }),
  'wrong-accusation': ({ node, target, known, status, expected }: Accused & Values<'known' | 'expected'>) => ({
    found: `${node} listed ${target} as ${known}. Then the probe of ${target} failed. Now ${node} lists ${target} as ${status}.`,
    expected: `${node} lists ${target} as ${expected}. A failed probe only turns alive into suspect, and changes nothing else. Otherwise, one lost ping overrides newer news about ${target}.`,
    hint: known.startsWith('alive')
      ? 'Do you change only the `status` of this entry?'
      : 'Which line stores this status? Do you check first that the target is still `alive`? If the line is in `onUpdate`, why does the update win?',
    suspect: 'onProbe',
  }),
  'wrong-ack-counts': ({ node, target, sequence }: { node: string; target: string; sequence: number }) => ({
    found: `${node} pinged ${target}, and ${target} did not reply. Only an ack for another ping arrived, with the number ${sequence}. In the next period, ${node} does not list ${target} as suspect.`,
    expected: `${node} lists ${target} as suspect, because an ack confirms only the ping with the same number.`,
    hint: 'Which lines change `state.probe`? Only an ack with the number of this probe may end it early.',
  }),
  'pings-itself': ({ node }: { node: string }) => ({
    found: `${node} is the only member and sent a message to itself.`,
    expected: 'no ping.',
    hint: liveTarget,
    suspect: 'onProbe',
  }),
  'accuses-itself': ({ node, status }: { node: string; status: string }) => ({
    found: `${node} is the only member and lists itself as ${status}.`,
    expected: '`alive`.',
  }),

  'useless-helper': ({ node, target, helper, status }: Accused & { helper: string }) => ({
    found: `${node} pinged ${target} and received no ack. Then ${node} asked ${helper === node ? 'itself' : helper} to ping ${target}.${[node, target].includes(helper) ? '' : ` But ${node} lists ${helper} as ${status}.`}`,
    expected: `${node} asks only other members that are alive or suspect. The target cannot be a helper. Only another running member can try a second route.`,
    hint: 'From which list does your code choose the helpers?',
    suspect: 'onProbeTimeout',
  }),
  'wrong-number-of-helpers': ({ node, target, helpers, expected }: Asked) => ({
    found: `${node} pinged ${target} and received no ack within half a period. Then ${node} asked ${helpers.length || 'no'} ${helpers.length > 1 ? 'members' : 'member'} to ping ${target}.`,
    expected: `${node} asks ${expected} different live ${expected > 1 ? 'members' : 'member'}. The rule is three helpers, or fewer if the cluster is too small.`,
    hint: 'How many helpers does your code choose? Each call of `draw` shortens its list. Can a helper be chosen twice?',
    suspect: 'onProbeTimeout',
  }),
  'help-after-ack': ({ node, target }: { node: string; target: string }) => ({
    found: `${node} pinged ${target}, and the ack arrived in time. But ${node} still asked other members to ping ${target}.`,
    expected: `${node} asks no helpers, because the probe has already succeeded.`,
    hint: 'Does `onProbeTimeout` return if `state.probe` is `null`?',
    suspect: 'onProbeTimeout',
  }),
  'accused-before-help': ({ node, target, status }: Accused) => ({
    found: `${node} lists ${target} as ${status} after half of the period, before any helper can reply.`,
    expected: `${target} stays alive until the period ends, because a helper may still reach it.`,
    hint: '`onProbeTimeout` only asks the helpers. Which function runs when the period ends?',
    suspect: 'onProbeTimeout',
  }),
  'relayed-ack-ignored': ({ node, target, helper, status }: Accused & { helper: string }) => ({
    found: `${node} asked the helper ${helper} to ping ${target}. ${helper} forwarded the ack in time. But now ${node} lists ${target} as ${status}.`,
    expected: `${target} stays alive, because a forwarded ack counts like a direct ack.`,
    hint: 'Do the helpers get the `sequence` of `state.probe`? Does their ack clear the probe?',
    suspect: 'onAck',
  }),
  'request-ignored': ({ node, requester, target }: Relayed) => ({
    found: `${requester} asked ${node} to ping ${target}, but ${node} did not ping ${target}.`,
    expected: `a ping from ${node} to ${target}. Without this help, one broken link makes a healthy member a suspect.`,
    hint: 'Does `onIndirectPing` always send a ping, and to `target`?',
    suspect: 'onIndirectPing',
  }),
  'ack-invented': ({ node, requester, target }: Relayed) => ({
    found: `${requester} asked ${node} to ping ${target}. ${target} had not replied yet, but ${node} already sent an ack to ${requester}.`,
    expected: `${node} waits for the ack of ${target}, and only then forwards it to ${requester}. Otherwise, a crashed member looks alive.`,
    hint: 'Does each ping have a new number? Do you forward an ack only when this number arrives?',
  }),
  'ack-not-passed-on': ({ node, requester, target, expected, sent }: Forwarded) => ({
    found: `${requester} asked ${node} to ping ${target}, with the sequence number ${expected}. ${target} replied to the ping of ${node}. Then ${node} sent ${sent === null ? 'no ack' : `an ack with the number ${sent}`} to ${requester}.`,
    expected: `${node} sends ${requester} an ack with the number ${expected}, because ${requester} waits for this number.`,
    hint:
      sent === null
        ? 'When `onAck` runs, is the request in `state.relays`, with the ack’s number? Does `onAck` look for it, whatever `state.probe` is?'
        : 'Do you forward the ack with the `requesterSequence` of this request?',
  }),
  'accused-for-another': ({ node, requester, target, status }: Relayed & { status: string }) => ({
    found: `${node} pinged ${target} for ${requester}, got no ack, and lists ${target} as ${status}.`,
    expected: `\`alive\`. ${requester} decides, because it also receives the replies of the other helpers.`,
  }),

  'timer-without-delay': ({ node, timer }: { node: string; timer: string }) => ({
    found: `The timer \`${timer}\` of ${node} fired again and again, and no time passed.`,
    expected: 'a timer that starts itself again has a delay above 0.',
    hint: 'Which delay does your code pass to `world.setTimer`?',
  }),
  'left-out': ({ node, member, periods, longest }: Values<'node' | 'member', 'periods' | 'longest'>) => ({
    found: `${member} is a live member. But ${node} did not ping ${member} for ${periods} periods in a row.`,
    expected: `${node} pings ${member} once in every round. In this test, that means at least once in ${longest} periods. Otherwise, its crash can stay unnoticed for a long time.`,
    hint: roundHint,
    suspect: 'onProbe',
  }),
  'incomplete-round': ({ node, targets }: { node: string; targets: string[] }) => ({
    found: `In one round, ${node} probed ${targets.join(', ')}.`,
    expected: `each of the ${targets.length} other members once, including suspects. Otherwise, a crash can stay unnoticed for a long time.`,
    hint: roundHint,
    suspect: 'onProbe',
  }),
  'same-order': ({ members, targets }: { members: number; targets: number }) => ({
    found: `The test ran your code on ${members} members. In each period, almost all of them pinged the same target. On average, a period had only ${targets} different targets.`,
    expected: 'a period has at least 3 different targets, because each member chooses its own random order.',
    hint: 'Where does your code use `world.choose` for the order of a round?',
    suspect: 'onProbe',
  }),
};
