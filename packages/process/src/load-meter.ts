/** Notices that the computer is too busy for a node, so that commands do not blame the protocol for the elections that follow. */
import type { Millis } from '@weekend/protocol';

/** The time between two checks. */
const interval: Millis = 25;

/** A longer wait can make a heartbeat miss an election timeout. */
const maxWait: Millis = 100;

/** Calls `onDelay` whenever the process has waited too long for a processor or for its disk. Returns a function that stops this. */
export function watchLoad(diskWait: () => Millis, onDelay: () => void): () => void {
  let [last, used] = [performance.now(), process.cpuUsage()];
  let wasDiskSlow = false;
  const timer = setInterval(() => {
    const { user, system } = process.cpuUsage(used);
    // The time in which the process ran does not count: a slow handler is not the computer's fault.
    const processorWait = performance.now() - last - interval - (user + system) / 1000;
    const isDiskSlow = diskWait() > maxWait;
    if (processorWait > maxWait || (isDiskSlow && !wasDiskSlow)) onDelay();
    wasDiskSlow = isDiskSlow;
    [last, used] = [performance.now(), process.cpuUsage()];
  }, interval).unref();
  return () => clearInterval(timer);
}
