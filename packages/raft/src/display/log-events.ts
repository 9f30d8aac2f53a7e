/** Finds the votes, the commits and the missing majorities for a node's log. The log's `state` line reports roles and leaders. */

type Summary = Readonly<Record<string, unknown>>;
type LogEvent = [name: string, details: Record<string, string | number>];

/** Returns what has happened between two results of `describe`. A node calls this function after each group of writes. */
export function listLogEvents(before: Summary, after: Summary): LogEvent[] {
  // The first summary after a restart has an earlier vote from the disk.
  if (before.term === undefined || after.term === undefined) return [];
  const term = Number(after.term);
  const isNewTerm = term !== before.term;
  const events = isNewTerm ? listFailedElection(before) : [];
  if (after.votedFor && (isNewTerm || after.votedFor !== before.votedFor))
    events.push(['vote', { term, for: String(after.votedFor) }]);
  if (before.role !== 'leader' || isNewTerm) return events;
  if (after.commitIndex !== before.commitIndex) events.push(['commit', { term, index: Number(after.commitIndex) }]);
  if (after.majority === 'lost' && before.majority !== 'lost')
    events.push(['no-majority', { term, why: 'too few nodes reply', needed: majorityOf(after) }]);
  return events;
}

/** Returns one event if the node has ended this term as a candidate with too few votes. */
function listFailedElection(summary: Summary): LogEvent[] {
  const { term, votes } = summary;
  const needed = majorityOf(summary);
  if (typeof votes !== 'string' || votes.split(',').length >= needed) return [];
  return [['no-majority', { term: Number(term), votes, needed }]];
}

const majorityOf = ({ voters }: Summary): number => Math.floor(String(voters).split(',').length / 2) + 1;
