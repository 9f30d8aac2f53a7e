/** The scenes of stage 06, on the grader's simulated disk. */
import { minimumAfterCrash } from '@weekend/grading/crashes';
import { type Contents, SimulatedStore } from '@weekend/grading/simulated-store';
import type { LogStore, OpenedLog } from '@weekend/log-store';
import type { SceneRun, Scenes } from '../../scenes/scene.ts';

const storeWith = (durable: Contents = new Map()): SimulatedStore => new SimulatedStore({ durable }, { atOnce: true });

/** Saves a vote for n2, and then a log entry. */
async function saveVote(stage: LogStore): Promise<SimulatedStore> {
  const store = storeWith();
  const log: OpenedLog | undefined = await stage.open(store);
  await log?.save({ currentTerm: 5, votedFor: 'n2' });
  await log?.save({ log: ['x=A'] });
  return store;
}

/** Returns the vote that a restart finds, or `refused` if the log cannot be opened. */
async function voteIn(stage: LogStore, contents: Contents): Promise<unknown> {
  try {
    const log: OpenedLog | undefined = await stage.open(storeWith(contents));
    return log?.saved.votedFor;
  } catch {
    return 'refused';
  }
}

/** Returns the data without the second half of the value that contains `text`. */
const cutRecord = ({ contents }: SimulatedStore, text: string): Contents =>
  new Map([...contents].map(([key, value]) => [key, value.includes(text) ? value.slice(0, value.length >> 1) : value]));

/** Ends a scene by the vote that a restart has found. */
const outcomeOf = (vote: unknown, before: unknown, after: unknown): SceneRun | undefined =>
  vote === after ? { outcome: 'after' } : vote === before ? { outcome: 'before' } : undefined;

export const scenes: Scenes<LogStore> = {
  'save-and-restore': {
    begins: ['open'],
    play: async (stage) => outcomeOf(await voteIn(stage, (await saveVote(stage)).contents), undefined, 'n2'),
  },
  durable: {
    play: async (stage) => outcomeOf(await voteIn(stage, minimumAfterCrash(await saveVote(stage))), undefined, 'n2'),
  },
  'group-commit': {
    async play(stage) {
      const store = storeWith();
      const log = await stage.open(store);
      const first = store.asked.syncs;
      await Promise.all(Array.from({ length: 100 }, (_, currentTerm) => log.save({ currentTerm })));
      const syncs = store.asked.syncs - first;
      return syncs === 0 ? undefined : { outcome: syncs > 13 ? 'before' : 'after', values: { syncs } };
    },
  },
  close: {
    async play(stage) {
      const log = await stage.open(storeWith());
      await log.close();
      try {
        await log.save({ currentTerm: 5 });
        return { outcome: 'before' };
      } catch {
        return { outcome: 'after' };
      }
    },
  },
  'all-or-nothing': {
    play: async (stage) => outcomeOf(await voteIn(stage, cutRecord(await saveVote(stage), 'x=A')), 'refused', 'n2'),
  },
  'damaged-middle': {
    play: async (stage) => outcomeOf(await voteIn(stage, cutRecord(await saveVote(stage), 'n2')), undefined, 'refused'),
  },
  'disk-full': {
    async play(stage) {
      const unsynced = [...(await saveVote(stage)).contents].map(
        ([key, value]) => ({ type: 'put', key, value }) as const,
      );
      const store = new SimulatedStore({ durable: new Map(), unsynced }, { atOnce: true });
      await stage.open(store);
      return outcomeOf(await voteIn(stage, minimumAfterCrash(store)), undefined, 'n2');
    },
  },
};
