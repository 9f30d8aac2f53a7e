/** Formats the members' messages for a transcript: `n1 -> n2 ping #3 [n4 suspect@2 by n1]`. `@` is an incarnation. */
import type { Command, Message, Update } from './messages.ts';
import type { Gossip, State } from './state.ts';

export const formatGossip = {
  message: ({ updates = [], ...command }: Message): string => {
    const summary = updates.length > shownUpdates ? `${updates.length} updates` : updates.map(formatUpdate).join(', ');
    return updates.length === 0 ? formatCommand(command) : `${formatCommand(command)} [${summary}]`;
  },

  /** Returns the member list, as in `lists n1 n3 as alive@1, n2 as suspect@1`. */
  node: ({ members }: State): string => {
    const groups = new Map<string, string[]>();
    for (const [name, { status, incarnation }] of Object.entries(members)) {
      const entry = `${status}@${incarnation}`;
      groups.set(entry, [...(groups.get(entry) ?? []), name]);
    }
    const texts = [...groups].map(
      ([entry, names]) => `${names.length > shownNames ? `${names.length} members` : names.join(' ')} as ${entry}`,
    );
    return `lists ${texts.join(', ')}`;
  },

  timer: (timer: Gossip['Timer']): string => timer,

  isRoutine: (event: { kind: 'message'; message: Message } | { kind: 'timer'; timer: Gossip['Timer'] }): boolean =>
    event.kind === 'timer' ? event.timer === 'probe-timeout' : event.message.updates === undefined,
};

const shownUpdates = 3;
const shownNames = 6;

function formatCommand(command: Command): string {
  switch (command.kind) {
    case 'ping':
    case 'ack':
      return `${command.kind} #${command.sequence}`;
    case 'indirect-ping':
      return `indirect-ping #${command.sequence} of ${command.target}`;
    case 'push-pull':
      return `push-pull [${command.members.map(formatUpdate).join(', ')}]`;
    case 'gossip':
    case 'leave':
      return command.kind;
    case 'send-event':
      return `send-event ${command.name}`;
    default:
      return (command satisfies never as { kind: string }).kind;
  }
}

const formatUpdate = (update: Update): string =>
  update.kind === 'event'
    ? `event ${update.name}@${update.time}`
    : `${update.member} ${update.kind}@${update.incarnation}`;
