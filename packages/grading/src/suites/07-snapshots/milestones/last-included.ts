/**
 * §7: tests that a snapshot names the last entry that its data contains, even if the node continues while it writes the
 * snapshot.
 */
import { check } from '../check.ts';
import { checkLastTerm } from '../check-node.ts';
import { history } from '../history.ts';
import { append, commit, commitUntilSnapshot, finishSnapshot, type TestCase, testOf } from '../test-nodes.ts';

export const lastIncluded = testOf(['take', 'onWritten'], () => [
  ...[0, 1, 3].map((more) => continuesWhileWriting(more)),
  continuesWhileWriting(0, 7),
  continuesWhileWriting(0, 8),
  continuesWhileWriting(1, 12),
  continuesWhileWriting(1, 13),
]);

/**
 * `more`: the number of entries that the node applies while it writes a snapshot. `first`: the number of entries that
 * it applies together, before the first snapshot.
 */
const continuesWhileWriting =
  (more: number, first = 0): TestCase =>
  (start) => {
    const node = start(history);
    if (first > 0) append(node, first, first, first);
    for (let snapshots = 0; snapshots < 2; snapshots++) {
      const request = commitUntilSnapshot(node);
      const [found = null, expected] = [request.lastIndex, node.state.lastApplied];
      check(found === expected, 'wrong-last-index', { node: node.me, found, expected });
      checkLastTerm(node.me, request);
      commit(node, expected + more);
      finishSnapshot(node);
    }
  };
