/** Refuses to give other people's code the volumes of an earlier cluster, which can contain another student's keys. */
import { t } from '@weekend/messages/t';
import { CommandRefused } from '@weekend/system/errors';
import { displayPath } from '@weekend/system/paths';
import { quoteArgument } from '@weekend/system/terminal/command-line';
import { formatCompose } from '../../attach/next-commands.ts';
import { removalCommand, volumesBeyond } from '../leftover-volumes.ts';
import type { ComposeFacts } from './read-facts.ts';

export function refuseOtherComposeStore({ handInStore: store, earlier, project, hasKey }: ComposeFacts): void {
  if (store.kind === 'no-new-hand-in') return;
  const { origin } = store;
  if (store.kind === 'shared')
    throw new CommandRefused(t('compose-shared-store', { origin, file: displayPath(store.file) }));
  // The cluster's key outlives a deleted compose file.
  if (store.kind === 'no-engine' && (earlier || hasKey))
    throw new CommandRefused(t('compose-store-unknown', { origin }));
  if (store.kind === 'no-engine' || store.nodes.length === 0) return;

  const compose = earlier ? formatCompose(earlier.path) : `docker compose -p ${quoteArgument(project.name)}`;
  const leftovers = earlier ? volumesBeyond(earlier.nodes, store.nodes, project.name) : [];
  const commands = [
    `${compose} down -v --remove-orphans`,
    ...(leftovers.length > 0 ? [removalCommand(leftovers)] : []),
  ];
  throw new CommandRefused([t('compose-other-store', { origin }), ...commands].join('\n  '));
}

/** The volumes of a stack are on several machines, so only the user can know whether they still exist. `files`: those of an earlier stack. */
export function refuseOtherStackStore(origin: string | undefined, files: readonly string[]): void {
  if (origin && files.length > 0)
    throw new CommandRefused(t('stack-other-store', { origin, files: files.map(displayPath).join(', ') }));
}
