// The configuration for all tests. The `test` script of each package names this file.

import { requirements } from './packages/tools/src/test-run/requirements.ts';
import { PagesFirst } from './packages/tools/testing/pages-first.ts';

export default {
  test: {
    // Leaves out the files `._NAME` that macOS writes beside other files.
    include: ['**/[!.]*.test.ts'],
    tags: requirements.map(({ tag, isMet }) => ({ name: tag, ...(!isMet() && { skip: true }) })),
    sequence: { sequencer: PagesFirst },
    allowOnly: false,
    // These limits only end a test that hangs. They must be long enough for a busy machine.
    testTimeout: 300_000,
    hookTimeout: 300_000,
    expect: { poll: { timeout: 60_000 } },
  },
};
