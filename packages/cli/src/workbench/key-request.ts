/** Writes or reads one key for the cluster page. */
import { type Client, connect, RequestFailed, WriteOutcomeUnknown } from '@weekend/client';
import type { RunningCluster } from '@weekend/cluster/running-cluster';
import { t } from '@weekend/messages/t';
import { UserError } from '@weekend/workshop/errors';

/** The number of characters of a value that the page shows. */
const maxShownCharacters = 2_000;

/** Writes `value`, or reads the key if there is no value. Returns a message for the user. */
export async function requestKey(
  { config }: RunningCluster,
  { key, value }: { key: string; value?: string },
): Promise<string> {
  let client: Client | undefined;
  try {
    client = await connect({ nodes: config.nodes.map(({ http }) => `127.0.0.1:${http}`), timeout: 5_000 });
    if (value !== undefined) return t('page-key-written', { key, index: await client.put(key, value) });
    const pair = await client.get(key, { mode: 'consistent' });
    return pair
      ? `${key} = ${Buffer.from(pair.value).toString().slice(0, maxShownCharacters)}`
      : t('page-key-missing', { key });
  } catch (error) {
    if (error instanceof WriteOutcomeUnknown) throw new UserError(t('page-key-unknown'));
    if (error instanceof RequestFailed) throw new UserError(t('page-not-sent', { why: error.message }));
    throw error;
  } finally {
    client?.close();
  }
}
