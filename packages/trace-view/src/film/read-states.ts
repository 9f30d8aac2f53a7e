/** Reads what a film shows from a state or a message. */
import type { Address } from '@weekend/protocol';
import type { FilmEntry, FilmNode, Phrase } from './film.ts';

/** This package cannot import the stages. A malformed state throws an error, and the scene is then left out. */
// biome-ignore lint/suspicious/noExplicitAny: see above
export type Loose = any;

export function toFilmNode(name: Address, state: Loose, shown: readonly string[]): FilmNode {
  const facts = Object.fromEntries(shown.map((fact) => [fact, factOf(state, fact)]));
  if (!state.role) return { name, role: 'member', log: [], facts };
  const { lastIndex = 0, lastTerm = 0 } = state.snapshot ?? {};
  const log: FilmEntry[] = lastIndex > 0 ? [{ index: lastIndex, term: lastTerm, text: '', kind: 'snapshot' }] : [];
  let voters: Address[] = state.configurations[0].members.voters;
  for (let index = lastIndex + 1; index <= state.log.length; index++) {
    const { term, command } = state.log[index - 1];
    log.push({ index, term, text: textOf(command, voters), kind: index <= state.commitIndex ? 'committed' : 'stored' });
    voters = command.members?.voters ?? voters;
  }
  return { name, role: state.role.kind, term: state.currentTerm, log, facts };
}

function factOf(state: Loose, fact: string): string {
  if (fact === 'votedFor') return state.votedFor ?? '';
  if (fact === 'votes')
    return state.role.kind === 'leader'
      ? 'won'
      : state.role.votes
        ? `${state.role.votes.length} of ${state.peers.length + 1}`
        : '';
  if (fact === 'voters') return [...state.configurations.at(-1).members.voters].sort().join(' ');
  if (fact === 'data') return state.kv.machine.pairs.map(({ key, value }: Loose) => `${key}=${value}`).join(' ');
  return state.members[fact]?.status ?? '';
}

function textOf({ write, members }: Loose, voters: readonly Address[]): string {
  if (write) return `${write.key}=${write.value}`;
  const removed = voters.find((node) => members && !members.voters.includes(node));
  return removed ? `−${removed}` : members ? `+${members.learners[0] ?? members.voters.at(-1)}` : '';
}

export function labelOf(message: Loose): Phrase {
  const { kind, entries, ask, answer, target } = message;
  if (kind === 'AppendEntries') {
    const [first, last] = [message.prevLogIndex + 1, message.prevLogIndex + entries.length];
    const text = entries.length === 1 ? textOf({ write: entries[0].command.write }, []) : '';
    return text ? ['text', { text }] : [['heartbeat', 'entry'][entries.length] ?? 'entries', { first, last }];
  }
  if (kind === 'Request') return ['text', { text: `${ask.kind} ${ask.key}${ask.value ? `=${ask.value}` : ''}` }];
  if (kind === 'ChangeMembers') return ['text', { text: `${message.change} ${message.node}` }];
  if (kind === 'Reply')
    return answer.pairs?.[0] ? ['text', { text: textOf({ write: answer.pairs[0] }, []) }] : [answer.kind];
  const verdict = message.voteGranted ?? message.success;
  return verdict === undefined
    ? [kind, { ...(target && { target }), ...(message.term && { term: message.term }) }]
    : [verdict ? 'yes' : 'no'];
}
