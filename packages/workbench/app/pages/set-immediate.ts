/** Defines Node's `setImmediate`, which the coroutines of stage 01 need. A worker imports this file first. */
const after = new MessageChannel();
const waiting: (() => void)[] = [];
after.port1.onmessage = () => waiting.shift()?.();
Object.assign(globalThis, {
  setImmediate(act: (...values: unknown[]) => void, ...values: unknown[]) {
    waiting.push(() => act(...values));
    after.port2.postMessage(undefined);
  },
});
