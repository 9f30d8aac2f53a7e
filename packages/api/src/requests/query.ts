/** Parses the parts of a URL that several routes share. Like Consul, ignores unknown parameters. */
import type { ReadMode } from '@weekend/raft';
import { badRequest, HttpError } from '../http-error.ts';
import { defaultWait, maxWait } from '../limits.ts';
import { parseDuration } from './duration.ts';
import { parseFlags } from './flags.ts';

/** The name of the only datacenter. It is Consul's default name, because some clients always send that name. */
export const datacenter = 'dc1';

const noParameters = new URLSearchParams();

/** Returns the parameters, which the caller must not change. */
export function parseQuery(query: string): URLSearchParams {
  if (query === '') return noParameters;
  const parameters = new URLSearchParams(query);
  const dc = parameters.get('dc') || datacenter;
  if (dc !== datacenter) throw new HttpError(500, `No path to datacenter "${dc}": this cluster is ${datacenter}`);
  if (parameters.get('ns')) throw badRequest('Cannot use ?ns: namespaces are not supported.');
  return parameters;
}

/** The parameters of a read. Durations are in milliseconds. */
export interface ReadOptions {
  readonly mode: ReadMode;
  /** The leader repeats a stale read if the node has not heard from it for longer than this. 0: no limit. */
  readonly maxStale: number;
  /** For a blocking query, the index that the client already has. 0 for other requests. */
  readonly index: number;
  readonly wait: number;
}

const defaults: ReadOptions = { mode: 'default', maxStale: 0, index: 0, wait: defaultWait };

export function parseReadOptions(parameters: URLSearchParams): ReadOptions {
  if (parameters.size === 0) return defaults;
  const maxStale = readDuration(parameters, 'max_stale');
  return {
    mode: readMode(parameters, maxStale > 0 || parameters.has('stale')),
    maxStale,
    index: parseIndex('index', parameters.get('index') || '0'),
    wait: Math.min(readDuration(parameters, 'wait') || defaultWait, maxWait),
  };
}

function readMode(parameters: URLSearchParams, isStale: boolean): ReadMode {
  if (!parameters.has('consistent')) return isStale ? 'stale' : 'default';
  if (!isStale && !parameters.has('cached')) return 'consistent';
  throw badRequest(`Cannot specify ?${isStale ? 'stale' : 'cached'} with ?consistent, conflicting semantics.`);
}

/** Returns 0 for a missing, empty or negative duration. */
function readDuration(parameters: URLSearchParams, name: string): number {
  const text = parameters.get(name);
  const duration = text ? parseDuration(text) : 0;
  if (duration !== undefined) return Math.max(0, duration);
  throw badRequest(`Invalid ?${name}=${text}. Expected: a duration such as 10s or 5m.`);
}

/** Parses an index. Reduces numbers above 2^53 - 1, because JavaScript cannot store them exactly and no log gets that long. */
export const parseIndex = (name: string, text: string): number =>
  Math.min(Number(parseUint64(name, text)), Number.MAX_SAFE_INTEGER);

/** Parses the value of the parameter `name`. See flags.ts for numbers above 2^53 - 1. */
export function parseUint64(name: string, text: string): number {
  const number = parseFlags(text);
  if (number !== undefined) return number;
  throw badRequest(`Invalid ?${name}=${text}. Expected: a whole number from 0 to 2^64 - 1.`);
}

/** Decodes the name at the end of a path. `what` describes it in an error message. */
export function decodeName(name: string, what: string): string {
  if (name === '') throw badRequest(`Missing ${what}`);
  try {
    return name.includes('%') ? decodeURIComponent(name) : name;
  } catch {
    throw badRequest(`Cannot read the ${what}: it contains a % that does not begin an encoded UTF-8 character`);
  }
}
