/**
 * The flags of V8 for a process that runs for a few seconds. By default, V8 spends a third of a grade's processor time on optimizing
 * code. Node.js refuses to start with an unknown flag, so versions after the newest one in `npm run test:nodes` get none.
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
