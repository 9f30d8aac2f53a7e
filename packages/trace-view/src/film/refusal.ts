/** Finds the reason for a refused vote in the frames of a beat. Wrong code may be running, so there can be none. */
import type { Sentence } from './changes.ts';
import { hasArrived } from './exchanges.ts';
import type { FilmMessage, FilmNode, Frame } from './film.ts';

/** Returns the reason if the sentence says that one node refuses to vote. `frames` begins with the frame before the beat. */
export function explainRefusal([id, { from = '', to } = {}]: Sentence, frames: readonly Frame[]): Sentence[] {
  const isRequest = (message: FilmMessage): boolean =>
    message.label[0] === 'vote' && message.from === from && message.to === to && hasArrived(message);
  const at = frames.findLastIndex(({ messages }) => messages.some(isRequest));
  const term = frames[at]?.messages.findLast(isRequest)?.term;
  const before = frames[at - 1]?.nodes.find(({ name }) => name === to);
  const voter = frames[at]?.nodes.find(({ name }) => name === to);
  const sender = frames[at]?.nodes.find(({ name }) => name === from);
  if (id !== 'vote-no' || term === undefined || before?.term === undefined || !voter || !sender) return [];

  if (before.term > term) return [['has-higher-term', { term: before.term }]];
  if (hasNewerLog(voter, sender)) return [['has-newer-log', { from }]];
  if (voter.term !== term) return [];
  const { votedFor: candidate } = voter.facts;
  if (!candidate || candidate === from || candidate !== before.facts.votedFor) return [];
  if (candidate === to && before.role === 'candidate' && before.term === term) return [['has-own-vote', { term }]];
  return [[before.term < term ? 'has-old-vote' : 'has-other-vote', { candidate }]];
}

/** §5.4.1: the later last term wins, and then the longer log. */
function hasNewerLog(voter: FilmNode, sender: FilmNode): boolean {
  const empty = { term: 0, index: 0 };
  const own = voter.log.at(-1) ?? empty;
  const other = sender.log.at(-1) ?? empty;
  return own.term === other.term ? own.index > other.index : own.term > other.term;
}
