/**
 * Ongaro's correction of 2015: tests that a new leader changes members only after an entry of its own term is
 * committed.
 */
import { randomChanges, requestChange } from '../random-changes.ts';
import { acknowledge, append, commitAll, latest, lead, logOf, members, type TestCase, testOf } from '../test-nodes.ts';

export const ownTermFirst = testOf(['members', 'onChangeMembers'], (randomOptions) => [
  ...[logOf([1, 1]), logOf([1, 4, 4], changed)].map((log) => tooEarly(log)),
  ...randomChanges(randomOptions, 'own-term'),
  // Entry 4 is the leader's no-op, so the last snapshot replaces every entry of its term.
  ...[1, 3, 4].map((compacted) => tooEarly(logOf([1, 4, 4], changed), compacted)),
]);

/** The last change of the members was committed by an earlier leader. */
const changed = { 2: members(1, ['n1', 'n2', 'n3']) };

const tooEarly =
  (log: ReturnType<typeof logOf>, compacted = 0): TestCase =>
  (start) => {
    const node = start(log, 'n1', compacted);
    // The node knows that the older entries are committed.
    append(node, 'n2', 4, log.length, [], log.length);
    lead(node);
    const request = (): void => requestChange(node, { change: 'add', member: 'n4' }, latest(node).version);
    request();
    acknowledge(node, ['n2', 'n3'], log.length);
    request();
    commitAll(node);
    request();
  };
