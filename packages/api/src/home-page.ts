/** Writes the lines of `GET /` that introduce a node of the key-value store. */
import type { StateSummary } from '@weekend/process';

/** Returns the leader and the first commands. `url`: the address at which the client has reached this node. */
export function formatIntroduction({ leader, term }: StateSummary, url: string): string {
  return `It stores keys, and replicates them with Raft.
${leader ? `The leader of term ${term} is ${leader}.` : 'It knows no leader. An election needs a majority of the nodes.'}

Put a key, and get it (in PowerShell, type curl.exe):
  curl -w "\\n" -X PUT -d hello "${url}/v1/kv/greeting"
  curl -w "\\n" "${url}/v1/kv/greeting?raw"

For a live picture, run this in the cluster's folder, and choose Cluster:
  npx weekend workbench --open
`;
}
