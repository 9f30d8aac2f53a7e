/** The mistakes of a handler that does the work of another stage, in English. */
import type { MistakeTexts } from '../../../texts/texts.ts';

/** `name`: a field of `state`, a kind of message, or a timer. `before` and `after` have a meaning only for `singleValues`. */
type ForeignWork = {
  node: string;
  term: number;
  handler: string;
  name: string;
  isHarmless: boolean;
  before?: unknown;
  after?: unknown;
};

export const singleValues: readonly string[] = ['currentTerm', 'votedFor', 'commitIndex', 'lastApplied'];

export const savedFields: readonly string[] = ['currentTerm', 'votedFor', 'log'];

export const ownWorkMistakes = {
  'foreign-field': ({ node, handler, name, isHarmless, before, after }: ForeignWork) => ({
    found: `On ${node}, your \`${handler}\` changed \`state.${name}\`${singleValues.includes(name) ? ` from ${before} to ${after}` : ''}${savedFields.includes(name) ? ', in memory or with `world.save`' : ''}.`,
    expected: `\`${handler}\` only reads \`${name}\`. ${isHarmless ? harmless : (reasons[name] ?? '')}`,
    rule: 'Each handler changes only the fields of its stage',
    hint: `Find the line that changes \`${name}\`, in \`${handler}\` or in a function that it calls. ${remedies[name] ?? 'Delete that line, or the call.'}`,
  }),
  'foreign-message': ({ node, handler, name, isHarmless }: ForeignWork) => ({
    found: `On ${node}, your \`${handler}\` sent a message of the kind \`${name}\`.`,
    expected: `only another stage sends this kind. ${isHarmless ? harmless : 'The receiver relies on checks that the other stage makes before it sends.'}`,
    rule: 'Each stage sends only its own messages',
    hint: `Delete the line that sends \`${name}\`.`,
  }),
  'foreign-timer': ({ node, handler, name, isHarmless }: ForeignWork) => ({
    found: `On ${node}, your \`${handler}\` reset or stopped the ${name} timer.`,
    expected: `\`${handler}\` leaves this timer unchanged. ${isHarmless ? harmless : (timerReasons[name] ?? '')}`,
    rule: 'Each stage uses only its own timer',
    hint: `Delete the line that uses the timer \`'${name}'\`.`,
  }),
} satisfies MistakeTexts;

const harmless = 'Your line did no harm in this test, but the stage does not need it.';

const timerReasons: Readonly<Record<string, string>> = {
  election: 'With your change, the node may never start an election after its leader has failed.',
  heartbeat: 'With your change, the leader may send no heartbeat in time, so its followers start an election.',
  confirm: 'Stage 05 uses it for reads. With your change, a read may get no reply, or the node may crash.',
  snapshot: 'With your change, the node may never finish a snapshot, so its log grows forever.',
};

const waitingClients = 'Stage 05 needs this list to reply to the clients that wait.';

const reasons: Readonly<Record<string, string>> = {
  currentTerm: 'Stage 03 changes the term together with the vote and the role.',
  votedFor: 'A node that forgets its vote can vote twice in one term, so two leaders can win.',
  role: 'Stage 03 decides which node leads, and which leader a node follows.',
  'role.matchIndex': 'A leader counts these indexes to commit, so only the reply of a follower may raise one.',
  log: 'Stage 04 copies the leader’s log to the followers, and saves it.',
  commitIndex:
    'Only stage 04 knows whether an entry is safe. If a node commits too early, it can apply an entry that a later leader replaces.',
  lastApplied:
    'The framework counts the applied entries there. With another value, the node skips entries or applies them twice.',
  'kv.machine': 'All nodes have the same data only if this data depends on nothing but the committed entries.',
  'kv.writes': waitingClients,
  'kv.reads': waitingClients,
  snapshot:
    'If a real node has a snapshot, the snapshot replaces the first entries of its log. The node needs it for a restart, and for followers that lack these entries.',
  locks: 'A real node keeps the sessions and locks of its clients there. They must be the same on all nodes.',
  configurations: 'A real node finds the members of its cluster there.',
};

const remedies: Readonly<Record<string, string>> = {
  log: 'Delete it. To append an entry, stages 05 and 08 call `propose`.',
  commitIndex: 'Delete it. Stage 04 raises `commitIndex` when an entry is safe.',
  'kv.machine': 'Only `apply` changes this data, and stage 07 when it restores a snapshot.',
};
