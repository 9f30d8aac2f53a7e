/**
 * Tests that `grade` and `why` agree about the mutants and variants: a file for which the search finds harm fails the main path, and
 * its mistake is no convention. Takes the grades from `points.txt` and `reports.txt`, which other tests compare with the suites.
 * Stage 08 has no search, and all of its milestones belong to the main path.
 */

import { readFileSync } from 'node:fs';
import { defaultRandomOptions, type Milestone, runMilestoneSafely } from '@weekend/grading/milestones';
import { findStage, type Handlers, type Stage } from '@weekend/grading/stages';
import { loadSuite } from '@weekend/grading/suites';
import { notWritten } from '@weekend/protocol';
import { featuresOf, type KvFeature, type Snapshots, type Stages } from '@weekend/raft';
import { describe, expect, test } from 'vitest';
import { loadHandlers, references, solutionUrl } from '../../testing/solutions.ts';
import { raftStages, type SearchedStage, withHandlers } from '../game/stages.ts';
import { findHarm } from '../search/search.ts';
import { purposeOf } from './purpose.ts';

/** A small part of the search of `why`, which begins with the stored runs. `bench/mutants.ts` runs the whole search. */
const calls = 8_000;

/** The side steps whose code runs in each search, so that a mistake in it can do harm. */
const sideStepsInEachRun: readonly string[] = ['pre-vote', 'small-saves', 'fast-backtracking'];

/** The requests that the search leaves out for a store that fails this milestone. */
const furtherRequests: Partial<Record<string, readonly KvFeature[]>> = {
  'lists-and-deletes': ['list', 'delete-tree'],
  'compare-and-set': ['cas'],
};

const snapshots = (await loadHandlers('snapshots')) as Snapshots;

describe.each<SearchedStage>([...raftStages, 'snapshots'])('%s', (stage) => {
  const readTable = (name: string): string => readFileSync(solutionUrl(stage, name), 'utf8');
  const rows = readTable('points.txt')
    .trim()
    .split(/\r?\n/)
    .slice(1)
    .map((line) => line.split(' '));
  const mainPath = mainPathOf(findStage(stage) as Stage);

  async function findHarmOf(file: string, failed: readonly string[] = []): Promise<string | undefined> {
    const others = stage === 'snapshots' ? { ...references, snapshots } : references;
    const stages = withHandlers(others, stage, await loadHandlers(stage, `${file}.ts`));
    const refused = failed.flatMap((milestone) => furtherRequests[milestone] ?? []);
    const { found } = findHarm(refusing(refused, stages), { stage, calls });
    return found && `${file}: ${found.harm.kind}`;
  }

  async function isCalledConvention(file: string, milestone: Milestone<Handlers>): Promise<boolean> {
    const handlers = (await loadHandlers(stage, `${file}.ts`)) as Handlers;
    const outcome = await runMilestoneSafely(milestone, handlers, { ...defaultRandomOptions, maxReportTurns: 0 });
    const mistake = outcome.kind === 'broken' ? outcome.broken.mistake : undefined;
    return purposeOf(stage, milestone.id, mistake) === 'convention';
  }

  test('the search finds no harm in a file that passes the main path', { timeout: 300_000 }, async () => {
    const passing = rows.filter(
      (words) =>
        !words.some(
          (word) => mainPath.includes(word) || (sideStepsInEachRun.includes(word) && words[0]?.startsWith('mutants/')),
        ),
    );
    expect(passing).not.toEqual([]);
    const harms: (string | undefined)[] = [];
    for (const [file = '', , ...failed] of passing) harms.push(await findHarmOf(file, failed));
    expect(harms.filter((harm) => harm)).toEqual([]);
  });

  if (stage === 'kv-store')
    test.each(['confirmed-reads/trusts-its-role', 'leadership-lost/says-that-it-was-done'])(
      'without lists and cas, the search still finds harm in %s',
      async (name) => {
        expect(await findHarmOf(`mutants/${name}`, Object.keys(furtherRequests))).toBeDefined();
      },
    );

  test('the search finds no harm in a file whose mistake is called a convention', { timeout: 300_000 }, async () => {
    const { milestones } = await loadSuite(stage);
    const reports = readTable('reports.txt');
    const harms: (string | undefined)[] = [];
    for (const [file = ''] of rows) {
      const milestone = milestones.find(({ id }) => file.startsWith(`mutants/${id}/`));
      const [, id] = new RegExp(`^${file.replace('mutants/', '')}: (\\S+)`, 'm').exec(reports) ?? [];
      // The values of a mistake can change its purpose, and only a grade has them.
      if (!milestone || (id && purposeOf(stage, milestone.id, { id, values: {} }) !== 'convention')) continue;
      if (await isCalledConvention(file, milestone)) harms.push(await findHarmOf(file));
    }
    expect(harms.filter((harm) => harm)).toEqual([]);
  });
});

/** Returns stages whose store refuses these requests, as the stub does. A run then ends without harm. */
const refusing = (features: readonly KvFeature[], stages: Stages): Stages => ({
  ...stages,
  keyValue: {
    ...stages.keyValue,
    onRequest(state, from, request, ...others) {
      const refused = featuresOf(request.ask).find((feature) => features.includes(feature));
      return refused ? notWritten(refused) : stages.keyValue.onRequest(state, from, request, ...others);
    },
  },
});

const mainPathOf = ({ mainPath, milestones }: Stage): readonly string[] =>
  typeof mainPath === 'object'
    ? mainPath.milestones
    : milestones.filter(({ points }) => points > 0).map(({ id }) => id);
