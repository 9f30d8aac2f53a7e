/** Handlers with a common slip: each starts a timer of JavaScript instead of calling `world.setTimer`. */
export const javascriptTimers: Record<string, () => unknown> = {
  setTimeout: () => setTimeout(() => {}, 100),
  setInterval: () => setInterval(() => {}, 100),
  setImmediate: () => setImmediate(() => {}),
};
