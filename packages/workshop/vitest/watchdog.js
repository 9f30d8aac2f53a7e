// The thread of `stop-endless-loop.ts`. Each message is a heartbeat with the milliseconds that are allowed until the next one.
// It counts processor time, so a busy computer or a breakpoint stops no test. This is JavaScript, so that the thread starts quickly.
import { Session } from 'node:inspector';
import { parentPort } from 'node:worker_threads';

const readProcessorMs = () => process.cpuUsage().user / 1000;

let deadline = Infinity;

parentPort.on('message', (limitMs) => {
  deadline = readProcessorMs() + limitMs;
});

setInterval(() => {
  if (readProcessorMs() < deadline) return;
  deadline = Infinity;
  const session = new Session();
  session.connectToMainThread();
  parentPort.postMessage('stopped');
  session.post('Runtime.terminateExecution', () => session.disconnect());
}, 100);
