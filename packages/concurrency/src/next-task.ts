/** Schedules a call for the moment when all promise callbacks have run, in Node.js and in a browser. */

type Schedule = (call: () => void) => unknown;

interface Port {
  onmessage: (() => void) | null;
  postMessage(message: null): void;
}

declare const setImmediate: Schedule | undefined;
declare const MessageChannel: new () => { port1: Port; port2: Port };

/** Chosen when this module loads, because the globals are removed before the student's code runs. */
export const nextTask: Schedule = typeof setImmediate === 'function' ? setImmediate : scheduleByMessages();

/** Sends a message there and back. After one way only, a browser has not reported unhandled rejections yet. */
function scheduleByMessages(): Schedule {
  const { port1, port2 } = new MessageChannel();
  const waiting: (() => void)[] = [];
  port2.onmessage = () => port2.postMessage(null);
  port1.onmessage = () => waiting.shift()?.();
  return (call) => {
    waiting.push(call);
    port1.postMessage(null);
  };
}
