/** Plays all stories on the stores that a file has. */
import type { Consistency, ConsistencyModel, Operation } from '@weekend/consistency';
import { NotWritten } from '@weekend/protocol';
import type { StoreColumn, StoryResult } from '../../scenes/picture.ts';
import { type Call, formatReads, playStory, type Store, stores } from './play-story.ts';
import { type Story, stories } from './stories.ts';

export { stores };

/** Returns a column for each store that is written. */
export function compareStores(stage: Consistency): StoreColumn[] {
  const columnOf = (store: Store): StoreColumn => {
    const results = Object.entries(stories).map(([id, story]) => [id, resultOf(story, playStory(stage, store, story))]);
    return { store, results: Object.fromEntries(results) };
  };
  return stores.flatMap((store) => ifWritten(() => columnOf(store)) ?? []);
}

function resultOf({ anomaly }: Story, calls: readonly Call[]): StoryResult {
  const last = calls.at(-1);
  if (!last?.to || calls.some(({ reply }) => !reply)) return 'noReply';
  if (last.reply?.kind === 'Refused') return 'refused';
  if (!anomaly) return last.to;
  return formatReads(calls) === anomaly ? 'seen' : 'notSeen';
}

/** Calls the file's `strongestModel`, if it is written. It accepts only one key, so the other anomalies do not fit. */
export function classifyStaleRead(stage: Consistency, store: Store): ConsistencyModel | undefined {
  const history = playStory(stage, store, stories.staleRead).flatMap(toOperation);
  return history.length === 2 ? ifWritten(() => stage.strongestModel(history)) : undefined;
}

function toOperation({ client, kind, key, from, to = from, reply }: Call): Operation[] {
  if (reply?.kind !== 'Reply') return [];
  const input: Operation['input'] = kind === 'Put' ? { kind: 'write', value: key } : { kind: 'read' };
  // With equal times, a request would overlap the one whose reply it has waited for.
  return [{ process: client, input, call: from + 1, completion: { kind: 'ok', at: to, output: reply.value } }];
}

/** Returns undefined if `run` reaches a function that is not written. */
export function ifWritten<Result>(run: () => Result): Result | undefined {
  try {
    return run();
  } catch (error) {
    if (error instanceof NotWritten) return undefined;
    throw error;
  }
}
