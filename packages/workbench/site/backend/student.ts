/** Opens the student's record for the site's backend, and passes the pages' requests to it. */

import { judgeEnding } from '@weekend/workshop/student/endings';
import { hintKey } from '@weekend/workshop/student/record';
import { language } from '../../app/messages/words.ts';
import { readPreference } from '../../app/preferences.ts';
import type { Hints } from '../../server/http-types.ts';
import { loadData } from '../data.ts';
import { store, stored } from '../work/storage.ts';
import { type BrowserStore, createBrowserStore } from '../work/student-store.ts';

export async function openStore(): Promise<BrowserStore> {
  const [sources, cards, testsHash] = await Promise.all([
    loadData('stages'),
    loadData(`cards/${language.peek()}`),
    loadData('tests-hash'),
  ]);
  const keys = { read: () => stored.peek(), write: store, lastStage: readPreference('weekend-stage') };
  return createBrowserStore(keys, sources, cards, testsHash);
}

/** Returns whether the ending is closed now. */
export async function closeEnding(name: string, how: string): Promise<boolean> {
  const { stages, view, dispatch } = await openStore();
  if (how === 'skip') {
    dispatch({ kind: 'closed-ending', ending: { name, how, without: [] } });
    return true;
  }
  const student = view();
  const all = student.statuses(stages).map((status) => ({ ...status.stage, ...status }));
  const outcome = judgeEnding(name, student, all, (stage) => student.describeFile(stage).runsOwnFile);
  if (outcome.kind === 'finished') dispatch({ kind: 'closed-ending', ending: outcome.ending });
  return view().hasFinished(name);
}

/** Opens `count` more hints, and returns all opened ones. */
export async function openHints(name: string, milestone: string, count: number): Promise<Hints> {
  const { stages, view, dispatch } = await openStore();
  const stage = stages.find((each) => each.name === name);
  const mistake = stage && view().gradeOf(stage)?.mistakes?.[milestone];
  const key = hintKey(name, milestone, mistake);
  // The texts are large, so they load with the first hint.
  const texts = count + view().countHints(key) > 0 ? await import('@weekend/workshop/texts/milestones') : undefined;
  const all = texts?.milestoneHints(name, milestone, mistake) ?? [];
  if (count > 0) dispatch({ kind: 'opened-hints', key, count, total: all.length });
  const hints = all.slice(0, view().countHints(key));
  return { language: language.peek(), hints, most: all.length, hasReference: false };
}
