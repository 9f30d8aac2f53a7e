/** Sends a share to a sealed node. */
import type { ShareResult } from '@weekend/process';
import type { NodeConfig } from '../config/cluster-config.ts';

/** A long timeout, because combining the shares takes time on a busy machine. */
const timeout = 10_000;

/** Sends a share to a node. Returns `undefined` if the node does not respond. */
export async function sendShare({ http }: NodeConfig, share: string): Promise<ShareResult | undefined> {
  try {
    const response = await fetch(`http://127.0.0.1:${http}/unseal`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify({ share }),
      signal: AbortSignal.timeout(timeout),
    });
    // A node that is already unsealed does not have this route.
    return response.ok ? ((await response.json()) as ShareResult) : { kind: 'open' };
  } catch {
    return undefined;
  }
}
