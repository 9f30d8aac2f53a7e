// The configuration for all tests. The `test` script of each package names this file.
import { requirements } from './packages/tools/src/test-run/requirements.ts';

export default {
  test: {
    include: ['**/*.test.ts'],
    tags: requirements.map(({ tag, isMet }) => ({ name: tag, ...(!isMet() && { skip: true }) })),
    allowOnly: false,
    testTimeout: 60_000,
    // Generous, because hooks that delete files and stop processes can take long on a busy machine.
    hookTimeout: 120_000,
  },
};
