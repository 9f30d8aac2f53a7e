/** Measures the processor time of `checkProtocol` for a correct Paxos and five wrong ones. The aim is at most 2 s for each. */
import { checkProtocol } from '../src/check-protocol.ts';
import { createPaxos, mistakes, optionsFor } from '../testing/paxos.ts';

for (const mistake of [undefined, ...mistakes]) {
  const start = process.cpuUsage();
  const result = check(mistake);
  const { user, system } = process.cpuUsage(start);
  console.log(`${((user + system) / 1e6).toFixed(2)} s  Paxos ${mistake ?? 'is correct'}: ${result}`);
}

function check(mistake: (typeof mistakes)[number] | undefined): string {
  try {
    return `passes, checked ${checkProtocol(optionsFor(createPaxos(mistake))).checked}`;
  } catch (error) {
    return `fails after ${(error as Error).message.split('\n').length - 1} events`;
  }
}
