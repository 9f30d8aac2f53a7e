/**
 * The flags of V8 for a process that runs for a few seconds. By default, V8 spends a third of a grade's processor time on optimizing
 * code. Node.js refuses to start with an unknown flag, so major versions after the tested one get none.
 */
export const shortRunFlags: readonly string[] =
  Number.parseInt(process.versions.node, 10) > 26
    ? []
    : [
        '--invocation-count-for-turbofan=100000',
        '--max-inlined-bytecode-size-cumulative=200',
        // Does not optimize WebAssembly, with which Node.js removes the types.
        '--liftoff-only',
      ];

/** The flags of a process that runs a student's code. Both graders use them, so that the code is equally fast in both. */
export const studentCodeFlags: readonly string[] = [
  ...shortRunFlags,
  // The suites create many short-lived objects. A larger young generation needs fewer garbage collections.
  // In `bench grade 01 03 04 05 --runs 10 --against FOLDER`, it saved 3 % of the time. It needs up to 70 MB more memory.
  '--min-semi-space-size=32',
  // On a computer with few cores, more helper threads of V8 take time from the suite.
  '--v8-pool-size=1',
  '--disallow-code-generation-from-strings',
  '--no-warnings',
  '--no-addons',
];
