/** Reads which nodes a compose file lists, and which files they would run. The user may have edited the file. */
import { isRecord, parseJson } from '@weekend/protocol/json';
import type { Lineup } from '@weekend/workshop/lineup';
import { parse } from 'yaml';
import { pathOutside } from '../container.ts';

/** The lineup of each service, by its name. It is undefined for a service whose files are unknown. */
export type ListedNodes = ReadonlyMap<string, Lineup | undefined>;

/** The Cluster page reads the same text several times per second. */
let latest: { text: string; nodes: ListedNodes | undefined } | undefined;

/** Returns undefined for a text that is invalid, describes no cluster, or includes the services of other files. */
export function readListedNodes(text: string): ListedNodes | undefined {
  if (latest?.text !== text) latest = { text, nodes: parseNodes(text) };
  return latest.nodes;
}

function parseNodes(text: string): ListedNodes | undefined {
  const file = parseYaml(text);
  if (!isRecord(file) || !isRecord(file.services) || file.include) return undefined;
  const nodes = Object.entries(file.services).map(([name, service]) => [name, readLineup(service)] as const);
  return nodes.some(([, lineup]) => lineup) ? new Map(nodes) : undefined;
}

function parseYaml(text: string): unknown {
  try {
    return parse(text, { merge: true, maxAliasCount: -1, logLevel: 'error' });
  } catch {
    return undefined;
  }
}

function readLineup(service: unknown): Lineup | undefined {
  if (!isRecord(service) || !isRecord(service.environment)) return undefined;
  const { WEEKEND_STAGES: stages, WEEKEND_STORE: store } = service.environment;
  if (typeof stages !== 'string' || typeof store !== 'string') return undefined;
  // Only Compose knows the value of a variable.
  return (stages + store).includes('$') ? undefined : toLineup(stages, store);
}

/** Returns the files of this computer that the values of WEEKEND_STAGES and WEEKEND_STORE name. */
export function toLineup(stagesJson: string, store: string): Lineup | undefined {
  const stages = parseJson(stagesJson);
  if (!isRecord(stages)) return undefined;
  const files = Object.entries({ ...stages, 'log-store': store });
  return Object.fromEntries(files.map(([stage, file]) => [stage, pathOutside(String(file))]));
}
