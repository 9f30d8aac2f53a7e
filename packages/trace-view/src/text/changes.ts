/** Finds the differences between two states. Each difference has a path such as `role.votes[1]`. */
import { findDifference } from '@weekend/protocol';

export interface Change {
  path: string;
  /** The earlier value. Missing if the value is new. */
  before?: unknown;
  after?: unknown;
}

/** Returns the outermost differences: a new, removed or replaced object counts as one change. So does a value that `isWhole`. */
export function changes(before: unknown, after: unknown, isWhole?: (value: unknown) => boolean): Change[] {
  return [...differing(before, after, '', isWhole)];
}

function* differing(
  before: unknown,
  after: unknown,
  path: string,
  isWhole?: (value: unknown) => boolean,
): Generator<Change> {
  // Skips equal parts without building their paths, because a state can contain a long log.
  if (findDifference(before, after, '') === undefined) return;
  const kind = kindOf(before);
  if (kind === 'value' || kind !== kindOf(after) || isAnother(before, after) || (isWhole?.(before) && isWhole(after))) {
    yield { path, ...(before !== undefined && { before }), ...(after !== undefined && { after }) };
    return;
  }
  const [old, now] = [before, after] as [Record<string, unknown>, Record<string, unknown>];
  for (const key of new Set([...Object.keys(old), ...Object.keys(now)]))
    yield* differing(
      old[key],
      now[key],
      kind === 'array' ? `${path}[${key}]` : path === '' ? key : `${path}.${key}`,
      isWhole,
    );
}

function kindOf(value: unknown): 'array' | 'object' | 'value' {
  if (Array.isArray(value)) return 'array';
  return typeof value === 'object' && value !== null ? 'object' : 'value';
}

/** Returns whether the `kind` differs. Then the whole object has changed, not only its fields. */
const isAnother = (before: unknown, after: unknown): boolean =>
  (before as { kind?: unknown }).kind !== (after as { kind?: unknown }).kind;
