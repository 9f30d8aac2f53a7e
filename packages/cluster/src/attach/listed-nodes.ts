/** Reads which nodes a compose file lists, and which files they would run. The user may have edited the file. */
import { isRecord } from '@weekend/protocol/json';
import type { Lineup } from '@weekend/workshop/lineup';
import { parseYaml } from '../compose/document.ts';
import { toLineup } from '../compose/generated-file.ts';

/** The lineup of each service, by its name. It is undefined for a service whose files are unknown. */
export type ListedNodes = ReadonlyMap<string, Lineup | undefined>;

/** Returns undefined for a text that is invalid, describes no cluster, or includes the services of other files. */
export function readListedNodes(text: string): ListedNodes | undefined {
  const file = parseYaml(text).contents;
  if (!isRecord(file) || !isRecord(file.services) || file.include) return undefined;
  const nodes = Object.entries(file.services).map(([name, service]) => [name, readLineup(service)] as const);
  return nodes.some(([, lineup]) => lineup) ? new Map(nodes) : undefined;
}

function readLineup(service: unknown): Lineup | undefined {
  if (!isRecord(service) || !isRecord(service.environment)) return undefined;
  const { WEEKEND_STAGES: stages, WEEKEND_STORE: store } = service.environment;
  if (typeof stages !== 'string' || typeof store !== 'string') return undefined;
  // Only Compose knows the value of a variable.
  return (stages + store).includes('$') ? undefined : toLineup(stages, store);
}
