/** The experiment of stage 06: cuts the power of a simulated disk during the save after each vote, and counts the syncs of many saves. */
import { setImmediate } from 'node:timers/promises';
import { type Crash, crashes, minimumAfterCrash, someTornValues } from '@weekend/grading/crashes';
import { type Contents, SimulatedStore } from '@weekend/grading/simulated-store';
import type { LogStore, OpenedLog, Saved } from '@weekend/log-store';
import { t } from '@weekend/messages/t';
import { Random } from '@weekend/simulator';
import { wrapText } from '@weekend/system/terminal/text';

const failures = 1_000;
/** A disk is replaced after this many failures, so that each restart reads only a short log. */
const failuresPerDisk = 20;
const concurrentSaves = 100;
const syncMs = 5;

export async function* cutPower(stage: LogStore): AsyncGenerator<string> {
  const { syncs, missing } = await saveAtOnce(stage);
  const random = new Random(1, 'power');
  let durable: Contents = new Map();
  let [lost, torn] = [0, 0];
  for (let currentTerm = 1; currentTerm <= failures; currentTerm++) {
    const votedFor = `n${1 + (currentTerm % 5)}`;
    const crash = random.pick(await listCrashesAfter({ currentTerm, votedFor }, stage, durable));
    if (crash.torn) torn += 1;
    const { log } = await start(stage, crash.remains).catch((error: unknown) => {
      throw torn > 0 ? new Error(t('try-power-torn')) : error;
    });
    if (log.saved.currentTerm !== currentTerm || log.saved.votedFor !== votedFor) lost += 1;
    durable = currentTerm % failuresPerDisk === 0 ? new Map() : crash.remains;
  }
  yield* wrapText(t('try-power', { failures, lost, torn }), lost === 0 ? '✔ ' : '✘ ');
  if (lost > 0) throw new Error(t('try-power-lost'));
  if (missing > 0) throw new Error(t('try-power-missing', { missing, saves: concurrentSaves }));
  const rate = Math.round((concurrentSaves * 1000) / (syncs * syncMs));
  yield* wrapText(t('try-power-speed', { saves: concurrentSaves, syncs, ms: syncMs, rate, alone: 1000 / syncMs }));
}

/**
 * Counts the syncs of concurrent saves, and the saves that are missing after a power failure. It tears no record, so a file that
 * cannot read a whole record fails here with its own error.
 */
async function saveAtOnce(stage: LogStore): Promise<{ syncs: number; missing: number }> {
  const { disk, log } = await start(stage, new Map());
  const before = disk.asked.syncs;
  const fields = Array.from({ length: concurrentSaves }, (_, i) => `field${i}`);
  await runDisk(disk, Promise.all(fields.map((field) => log.save({ [field]: 1 }))));
  const { saved } = (await start(stage, minimumAfterCrash(disk))).log;
  return { syncs: disk.asked.syncs - before, missing: fields.filter((field) => saved[field] !== 1).length };
}

/** Saves a vote and then an entry. Returns the possible crashes after the vote's save has resolved, when a node sends the vote. */
async function listCrashesAfter(vote: Saved, stage: LogStore, durable: Contents): Promise<Crash[]> {
  const { disk, log } = await start(stage, durable);
  await runDisk(disk, log.save(vote));
  const sentAt = disk.tape.length;
  await runDisk(disk, log.save({ log: [`x=${vote.currentTerm}`] }));
  return [...crashes(disk, someTornValues)].filter(({ moment }) => moment >= sentAt);
}

async function start(stage: LogStore, durable: Contents): Promise<{ disk: SimulatedStore; log: OpenedLog }> {
  const disk = new SimulatedStore({ durable }, { atOnce: false });
  return { disk, log: await runDisk(disk, stage.open(disk)) };
}

/** Lets the disk work only until `call` has settled, so that a write for which the file does not wait stays unfinished. */
async function runDisk<Result>(disk: SimulatedStore, call: Promise<Result>): Promise<Result> {
  while ((await Promise.race([call, setImmediate('blocked')])) === 'blocked') {
    if (disk.steps === 0) throw new Error(t('try-power-hangs'));
    disk.step(0);
  }
  return call;
}
