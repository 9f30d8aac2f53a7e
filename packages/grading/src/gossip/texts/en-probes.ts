/** Mistakes with pings and acks, in English. */
import type { Accused, Relayed } from './values.ts';

export const probeMistakes = {
  'ping-without-ack': (
    values: Record<'node' | 'from', string> & Record<'sequence' | 'acks', number> & { hasLeft?: boolean },
  ) => ({
    found: `${values.from} sent ping ${values.sequence}, and ${values.node} replied with ${values.acks} acks that have this number.`,
    expected: `one ack with number ${values.sequence}, to ${values.from}.`,
    hint: 'Does `onPing` reply to every ping from every sender? Which number does it put into the ack?',
    isNote: values.hasLeft === true,
    suspect: 'onPing',
  }),
  'no-ping': ({ node, pinged }: { node: string; pinged: string[] }) => ({
    found: `A period began, and ${node} sent no ping to another live member. Receivers of its messages: ${pinged.join(', ') || 'none'}.`,
    expected: 'one ping to another member that is alive or suspect.',
    hint: 'Which members can be the target of a probe? Their status can change during a round.',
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
    expected: 'a new number for each ping. Otherwise, an old ack confirms the wrong ping.',
    hint: 'Which line increases `state.sequence`?',
    suspect: 'onProbe',
  }),
  'accused-despite-ack': ({ node, target, status }: Accused) => ({
    found: `${node} pinged ${target}, and the ack arrived in time. Now ${node} lists ${target} as ${status}.`,
    expected: `${target} stays alive, because the probe succeeded.`,
    hint: 'What does `onAck` do with `state.probe`, and how does `onProbe` see that the ack has arrived?',
  }),
  'accused-at-once': ({ node, target, status }: Accused) => ({
    found: `${node} has just sent a ping to ${target}, but already lists it as ${status}.`,
    expected: `\`alive\`, because ${target} has until the end of the period to reply.`,
    hint: 'Only the probe of the previous period can fail. When do you read `state.probe`, and do you reset it if there is no member to probe?',
    suspect: 'onProbe',
  }),
  'silence-ignored': ({ node, target, status }: Accused) => ({
    found: `${node} pinged ${target}, and no ack arrived. Then the next period began. ${node} lists ${target} as ${status}.`,
    expected: `${node} lists ${target} as suspect, because the probe failed.`,
    hint: 'Is `state.probe` still set when the next period begins? Does your code then replace `alive` with `suspect`, although the incarnation is the same?',
    suspect: 'onProbe',
  }),
  'dead-at-once': ({ node, target }: { node: string; target: string }) => ({
    found: `${target} did not acknowledge one ping, and ${node} lists ${target} as dead.`,
    expected: '`suspect`. A message can be lost, so the member gets time to refute.',
    hint: 'When the next period begins, `state.probe` shows whether the ack is missing. What does your code do then?',
    suspect: 'onProbe',
  }),
  'wrong-accusation': ({ node, target, known, status, expected }: Accused & Record<'known' | 'expected', string>) => ({
    found: `${node} listed ${target} as ${known} when its probe failed. Now it lists ${target} as ${status}.`,
    expected: `${expected}. A failed probe counts as a \`suspect\` update with the known incarnation.`,
    hint: 'Which status and incarnation can the target have at the end of the period?',
    hintsOf: 'precedence',
    suspect: 'onProbe',
  }),
  'wrong-ack-counts': ({ node, target, sequence }: { node: string; target: string; sequence: number }) => ({
    found: `${node} pinged ${target}, and ${target} did not reply. Ack ${sequence} arrived, but it belongs to another ping. When the next period began, ${node} did not suspect ${target}.`,
    expected: `${target} is a suspect, because an ack confirms only the ping with the same number.`,
    hint: 'Which lines change `state.probe`? Only an ack with the number of this probe may end it early.',
    suspect: 'onAck',
  }),
  'pings-itself': ({ node }: { node: string }) => ({
    found: `${node} is the only member and sent a message to itself.`,
    expected: 'no ping.',
    hint: 'Which members can be the target of a probe? Their status can change during a round.',
    suspect: 'onProbe',
  }),
  'accuses-itself': ({ node, status }: { node: string; status: string }) => ({
    found: `${node} is the only member and lists itself as ${status}.`,
    expected: '`alive`.',
  }),

  'useless-helper': ({ node, target, helper, status }: Accused & { helper: string }) => ({
    found:
      helper === target
        ? `${node} has no ack from ${target} and asked ${target} itself for help.`
        : `${node} has no ack from ${target} and asked ${helper === node ? 'itself for help' : `${helper} for help, although ${helper} is ${status}`}.`,
    expected: `only other members that are alive or suspect, and not ${target}.`,
    hint: 'From which list do you choose the helpers, and how many? Can one be chosen twice?',
    suspect: 'onProbeTimeout',
  }),
  'wrong-number-of-helpers': (
    values: Record<'node' | 'target', string> & { helpers: string[] } & { expected: number },
  ) => ({
    found: `${values.node} has no ack from ${values.target} and asked ${values.helpers.length} of the other members to ping it (${values.helpers.join(', ') || 'none'}).`,
    expected: `${values.node} asks ${values.expected} of them, because a member asks three others, or all others if there are fewer.`,
    hint: 'From which list do you choose the helpers, and how many? Can one be chosen twice?',
    suspect: 'onProbeTimeout',
  }),
  'help-after-ack': ({ node, target }: { node: string; target: string }) => ({
    found: `${target} acknowledged the ping of ${node}, but ${node} still asked others to ping ${target}.`,
    expected: 'no further messages about this probe.',
    hint: 'Which sequence number belongs to the probe, and what happens to `state.probe` when its ack arrives?',
    suspect: 'onProbeTimeout',
  }),
  'relayed-ack-ignored': ({ node, target, helper, status }: Accused & { helper: string }) => ({
    found: `${helper} forwarded an ack of ${target}, but ${node} lists ${target} as ${status}.`,
    expected: '`alive`. A forwarded ack counts like a direct one.',
    hint: 'Which sequence number belongs to the probe, and what happens to `state.probe` when its ack arrives?',
    suspect: 'onAck',
  }),
  'request-ignored': ({ node, requester, target }: Relayed) => ({
    found: `${requester} asked ${node} to ping ${target}, but ${node} sent no ping.`,
    expected: `a ping from ${node} to ${target}.`,
    hint: 'A helper sends its own ping with a new number. How does it find the right entry of `state.relays` for an ack?',
    suspect: 'onIndirectPing',
  }),
  'ack-invented': ({ node, requester, target }: Relayed) => ({
    found: `${requester} asked ${node} to ping ${target}. ${node} sent an ack to ${requester} before ${target} had replied.`,
    expected: `an ack only after ${target} has acknowledged the ping of ${node}.`,
    hint: 'A helper forwards an ack only when the ack for its own ping arrives. Where do you send the ack, and does each ping have a new number?',
  }),
  'ack-not-passed-on': ({
    node,
    requester,
    target,
    expected,
    sent,
  }: Relayed & { expected: number; sent: number | null }) => ({
    found:
      sent === null
        ? `${target} acknowledged the ping that ${node} sent for ${requester}, but ${node} did not forward the ack to ${requester}.`
        : `${target} acknowledged the ping that ${node} sent for ${requester}. ${node} forwarded the ack with the sequence number ${sent}.`,
    expected: `an ack to ${requester} with the sequence number ${expected}, as in its request.`,
    hint: 'Is this request still in `state.relays` when the ack arrives? Which sequence number does the requester expect?',
    suspect: 'onAck',
  }),
  'accused-for-another': ({ node, requester, target, status }: Relayed & { status: string }) => ({
    found: `${node} pinged ${target} for ${requester}, got no ack, and lists ${target} as ${status}.`,
    expected: `\`alive\`. ${requester} decides, because it also receives the replies of the other helpers.`,
  }),

  'left-out': (values: Record<'node' | 'member', string> & Record<'periods' | 'longest', number>) => ({
    found: `${values.node} has not probed ${values.member} for ${values.periods} periods.`,
    expected: `at most ${values.longest}. If the members are probed in turn, each one is probed once per round.`,
    hint: 'Does `state.probeOrder` get all live members for each round? Do you probe all of them before you choose a new order?',
    suspect: 'onProbe',
  }),
  'incomplete-round': ({ node, targets }: { node: string; targets: string[] }) => ({
    found: `In one round, ${node} probed ${targets.join(', ')}.`,
    expected: `each of the ${targets.length} other members once, including suspects.`,
    hint: 'Which members do you put into `state.probeOrder`, and when do you start a new round?',
    suspect: 'onProbe',
  }),
  'same-order': ({ members, targets }: { members: number; targets: number }) => ({
    found: `In each period, ${members} members together probed only ${targets} different members on average.`,
    expected: 'at least 3. Each member needs a random order of its own.',
    hint: 'Where does your code use `world.choose` for the order of a round?',
    suspect: 'onProbe',
  }),
};
