/** Converts Ctrl-C and similar signals to an `AbortSignal`, so that a command can clean up. */

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/**
 * Runs a task that Ctrl-C and similar signals abort. If the task then throws, prints the message and ends the process by
 * the same signal. If it returns, the program continues.
 */
export async function interruptible<T>(message: string, task: (signal: AbortSignal) => Promise<T>): Promise<T> {
  const controller = new AbortController();
  let receivedSignal: NodeJS.Signals | undefined;
  const onSignal = (signal: NodeJS.Signals) => {
    receivedSignal ??= signal;
    controller.abort();
  };
  for (const signal of signals) process.on(signal, onSignal);
  const deafen = () => {
    for (const signal of signals) process.off(signal, onSignal);
  };
  try {
    return await task(controller.signal);
  } catch (error) {
    if (receivedSignal === undefined) throw error;
    process.stderr.write(`${message}\n`);
    deafen();
    process.kill(process.pid, receivedSignal);
    throw error;
  } finally {
    deafen();
  }
}
