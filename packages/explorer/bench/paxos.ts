/** Measures the processor time of `checkProtocol` in the Paxos challenge. The aim is at most 5 s for a failure, and 8 s for a pass. */
import { checkConsensus, correctIdeas, stuckIdeas, unsafeIdeas } from '../testing/consensus.ts';

for (const [name, protocol] of [...correctIdeas, ...stuckIdeas, ...unsafeIdeas]) {
  const start = process.cpuUsage();
  const result = describeResult(() => checkConsensus(protocol));
  const { user, system } = process.cpuUsage(start);
  console.log(`${((user + system) / 1e6).toFixed(2)} s  ${name}: ${result}`);
}

function describeResult(check: () => unknown): string {
  try {
    check();
    return 'passes';
  } catch (error) {
    const [title, ...lines] = (error as Error).message.split('\n');
    return `fails in ${lines.length} lines (${title})`;
  }
}
