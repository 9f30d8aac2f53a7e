// The configuration for your own tests in `exercises`.
export default { test: { testTimeout: 60_000 } };
