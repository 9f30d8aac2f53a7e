/** §7: tests that a restarted node continues with its snapshot and the rest of its log, and applies no entry again. */
import { checkRestored } from '../check-node.ts';
import { history } from '../history.ts';
import { append, commit, commitUntilSnapshot, finishSnapshot, type TestCase, testOf } from '../test-nodes.ts';

export const restart = testOf(['take', 'onWritten', 'onRestored'], () => [
  restarts(0),
  restarts(2),
  ...[13, 15, 16, 17, history.length].map(restartsAt),
]);

/** The data has keys of several kinds at entry 15, and no key at entry 16. No entry follows the last snapshot. */
const restartsAt =
  (index: number): TestCase =>
  (start) => {
    const node = start(history);
    append(node, index, index, index);
    // The milestone `content` reports a node that takes no snapshot.
    if (!node.state.writing) return;
    finishSnapshot(node);
    node.crashes();
    checkRestored(node, history.length);
  };

/** `more`: the number of entries that are applied after the snapshot and before the crash. */
const restarts =
  (more: number): TestCase =>
  (start) => {
    const node = start(history);
    for (let snapshots = 0; snapshots < 2; snapshots++) {
      const { lastIndex } = commitUntilSnapshot(node);
      finishSnapshot(node);
      commit(node, lastIndex + more);
      node.crashes();
      checkRestored(node, history.length);
      commit(node, lastIndex + more + 1);
    }
  };
