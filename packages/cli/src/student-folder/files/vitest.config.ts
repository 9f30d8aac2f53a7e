// The configuration for your own tests in `exercises`. macOS can write a file `._NAME` beside each test.
export default { test: { testTimeout: 60_000, exclude: ['**/node_modules/**', '**/.git/**', '**/._*'] } };
