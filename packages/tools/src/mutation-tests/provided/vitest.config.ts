/** The configuration with which `main.ts` runs the mutants. */
export default {
  test: {
    dir: import.meta.dirname,
    include: ['mutants.suite.ts'],
    experimental: { viteModuleRunner: false, nodeLoader: false },
    // Prints nothing, because formatting hundreds of failures takes longer than the tests.
    reporters: [{}],
    silent: true,
    testTimeout: 3_000,
  },
};
