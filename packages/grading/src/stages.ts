/** Registers the stages of the workshop, and lists them with their milestones. Loads no suite. */
import { concurrency } from './concurrency/stage.ts';
import { consistency } from './consistency/stage.ts';
import { coordinates } from './coordinates/stage.ts';
import { election } from './election/stage.ts';
import { gossip } from './gossip/stage.ts';
import { kvStore } from './kv-store/stage.ts';
import { logReplication } from './log-replication/stage.ts';
import { logStore } from './log-store/stage.ts';
import { membership } from './membership/stage.ts';
import { scheduling } from './scheduling/stage.ts';
import { secretSharing } from './secret-sharing/stage.ts';
import { snapshots } from './snapshots/stage.ts';
import type { StageDefinition } from './stage-definition.ts';
import type { Milestone } from './suite.ts';

/** Any object with functions. */
export type Handlers = Record<string, unknown>;

export interface Stage extends StageDefinition<Handlers> {
  /** The name of the stage in commands and file names, for example `log-replication`. */
  name: string;
  /** The number of the stage with two digits: `03`. */
  number: string;
  /** In English. */
  title: string;
  /** The milestones with their English texts, in the order in which students reach them. */
  milestones: readonly MilestoneInfo[];
}

type MilestoneInfo = Omit<Milestone<never>, 'prove'>;

/** To add a stage, add its definition here. The number in its folder's name decides its place in the list. */
const definitions: unknown[] = [
  concurrency,
  consistency,
  election,
  logReplication,
  kvStore,
  logStore,
  snapshots,
  membership,
  gossip,
  coordinates,
  secretSharing,
  scheduling,
];

export const stages: readonly Stage[] = (definitions as StageDefinition<Handlers>[])
  .map(describeStage)
  .sort((a, b) => Number(a.number) - Number(b.number));

const byName = new Map(stages.map((stage) => [stage.name, stage]));

export const findStage = (name: string): Stage | undefined => byName.get(name);

/** Returns the milestone with this id. Also accepts former ids. */
export const findMilestone = ({ milestones, oldIds }: Stage, word: string): MilestoneInfo | undefined =>
  milestones.find(({ id }) => id === (oldIds?.[word] ?? word));

/** Returns the field `formerIds` for the JSON output of a milestone, or no field if its id never changed. */
export function formerIdsOf({ oldIds = {} }: Stage, id: string): { formerIds?: string[] } {
  const formerIds = Object.keys(oldIds).filter((old) => oldIds[old] === id);
  return formerIds.length > 0 ? { formerIds } : {};
}

function describeStage(definition: StageDefinition<Handlers>): Stage {
  const { folder, points, texts } = definition;
  const [, number, name] = /^(\d+)-(.+)$/.exec(folder) as unknown as [string, string, string];
  const milestones = Object.entries(points).map(([id, worth]): MilestoneInfo => {
    const text = texts.en.milestones[id];
    if (!text) throw new Error(`Cannot list the milestones of ${folder}: ${id} has no text in texts/en.ts`);
    return { id, title: text.title, points: worth, rule: text.rule, hint: text.hints[0] };
  });
  return { ...definition, name, number, title: texts.en.title, milestones };
}
