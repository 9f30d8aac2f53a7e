/** Compares the nodes' own stores. The clients read only from the leader, so their history says nothing about the followers. */
import { t } from '@weekend/messages/t';
import type { Clients } from '../clients/clients.ts';
import { type ScenarioContext, waitFor } from './scenario-context.ts';
import { readOwnValue } from './snapshot-transfer.ts';

/** The number of writes whose keys are compared. A student's store may have no lists, so each key needs its own requests. */
const sampleSize = 30;

/** Requires that the clients have stopped. */
export async function compareStores(context: ScenarioContext, { recorder }: Clients): Promise<void> {
  const written = recorder.history.flatMap(({ input }) => (input.kind === 'put' ? input.key : []));
  const spacing = Math.ceil(written.length / sampleSize);
  const keys = new Set(written.toReversed().filter((_, i) => i % spacing === 0));
  const deleted = recorder.history.findLast(
    ({ input, completion }) => input.kind === 'delete' && completion.kind === 'ok',
  );
  if (deleted) keys.add(deleted.input.key);
  const { nodes } = context.cluster.config;
  for (const key of keys)
    await waitFor(context, [], t('awaited-same-value', { key }), async () => {
      const [first, ...others] = await Promise.all(nodes.map(({ http }) => readOwnValue(http, key)));
      return others.every((each) => each && first && each.body === first.body);
    });
  context.printLine(t('scenario-event-same-values', { count: keys.size }));
}
