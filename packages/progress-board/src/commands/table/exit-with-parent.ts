/** Runs inside a table's node before its program. Ends the node when the command ends, also after `kill -9`. */
import { isMainThread } from 'node:worker_threads';

// The command holds the other end of this pipe.
if (isMainThread)
  process.stdin
    .on('close', () => process.exit())
    .resume()
    .unref();
