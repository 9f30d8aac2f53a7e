/** The experiment of stage 06: cuts the power of a simulated disk after each vote, and counts the syncs of many saves. */
import { minimumAfterCrash } from '@weekend/grading/crashes';
import { type Contents, SimulatedStore } from '@weekend/grading/simulated-store';
import type { LogStore } from '@weekend/log-store';
import { t } from '@weekend/messages/t';

const failures = 1_000;
/** A disk is replaced after this many failures, so that each restart reads only a short log. */
const failuresPerDisk = 20;
const concurrentSaves = 100;
const syncMs = 5;

const storeWith = (durable: Contents = new Map()): SimulatedStore => new SimulatedStore({ durable }, { atOnce: true });

export async function* cutPower(stage: LogStore): AsyncGenerator<string> {
  let store = storeWith();
  let lost = 0;
  for (let currentTerm = 1; currentTerm <= failures; currentTerm++) {
    const votedFor = `n${1 + (currentTerm % 5)}`;
    await (await stage.open(store)).save({ currentTerm, votedFor });
    const remains = minimumAfterCrash(store);
    const { saved } = await stage.open(storeWith(remains));
    if (saved.currentTerm !== currentTerm || saved.votedFor !== votedFor) lost += 1;
    store = storeWith(currentTerm % failuresPerDisk === 0 ? undefined : remains);
  }
  yield t('try-power', { failures, lost });
  if (lost > 0) throw new Error(t('try-power-lost'));

  const log = await stage.open(store);
  const before = store.asked.syncs;
  await Promise.all(Array.from({ length: concurrentSaves }, (_, currentTerm) => log.save({ currentTerm })));
  const syncs = store.asked.syncs - before;
  const rate = Math.round((concurrentSaves * 1000) / (syncs * syncMs));
  yield t('try-power-speed', { saves: concurrentSaves, syncs, ms: syncMs, rate, alone: 1000 / syncMs });
}
