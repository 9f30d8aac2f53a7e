import { type Film, filmTable, flightMs, formatCaption, restMs } from '@weekend/trace-view/film';
import { describe, expect, test } from 'vitest';
import { findFalseSentences } from '../../testing/claims.ts';
import {
  checkpoint,
  checkpointsOf,
  importReference,
  load,
  mutantsOf,
  play,
  stepsOf,
  variantsOf,
} from '../../testing/scenes.ts';
import { references } from '../../testing/solutions.ts';
import { boundHandlers } from '../game/stages.ts';
import { describeGoal, describeScene, type Picture, type PlayedScene, sceneOfStep } from './describe.ts';
import { playAnswers, playScene } from './play.ts';
import { welcomeFilm } from './welcome.ts';

function filmOf(scene: { picture?: Picture | undefined } | undefined): Film {
  if (scene?.picture?.kind !== 'film') throw new Error('Expected a film');
  return scene.picture.film;
}

/** Returns the time after which the player has shown all frames of a beat. */
const secondsUntil = ({ beats }: Film, beat: number): number =>
  beats
    .slice(0, beat + 1)
    .reduce(
      (ms, { frames, caption }, i) =>
        ms + frames.length * flightMs + (i < beat ? restMs(formatCaption(caption, 'en')) : 0),
      0,
    ) / 1000;

/** Returns the captions that leave out a node whose message arrives, or that join a refusal to the result of a later exchange. */
const findPartialCaptions = ({ beats }: Film): string[] =>
  beats.flatMap(({ frames, caption }) => {
    const text = formatCaption(caption, 'en');
    const arrived = frames
      .flatMap(({ messages }) => messages)
      .filter(({ fate }) => fate !== 'lost' && fate !== 'waits');
    const isComplete = arrived.every(({ to }) => to === 'client' || text.includes(to));
    return isComplete && !/(n\d) refuses\. \1 (stores|replaces)/.test(text) ? [] : text;
  });

function expectAClearFilm(film: Film): void {
  expect(findPartialCaptions(film)).toEqual([]);
  expect(secondsUntil(film, film.deciding)).toBeLessThanOrEqual(20);
  const logs = film.beats.flatMap(({ frames }) => frames.flatMap(({ nodes }) => nodes.flatMap(({ log }) => log)));
  expect(new Set(logs.map(({ index }) => index)).size).toBeLessThanOrEqual(6);
  for (const language of ['en', 'ja'] as const)
    for (const { caption } of film.beats) expect(formatCaption(caption, language)).toMatch(/^(?!.*undefined).+[.。]$/);
}

/** The outcome `other` has no sentence of its own. */
const falseSentencesOf = (stage: string, scene: PlayedScene): string[] =>
  scene.outcome === 'other' ? [] : findFalseSentences(describeScene(stage, scene, 'en')?.text ?? '', filmOf(scene));

function expectToShowItsSentence(stage: string, scene: PlayedScene | undefined): void {
  expect(scene && falseSentencesOf(stage, scene)).toEqual([]);
  expectAClearFilm(filmOf(scene));
  for (const language of ['en', 'ja'] as const)
    expect(scene && describeScene(stage, scene, language)?.matters).toMatch(/[.。]$/);
}

/** Each mistake runs in place of each correct handler. `run` calls the correct one. */
const mistakes: Record<string, (run: (...args: unknown[]) => unknown, args: unknown[]) => unknown> = {
  throws() {
    throw new Error('Not finished');
  },
  'repeats each call 30 times': (run, args) => Array.from({ length: 30 }, () => run(...args)).at(-1),
  'stores a long text': (run, args) => {
    const result = run(...args);
    Object.assign(args[0] as object, { votedFor: 'n1'.repeat(5_000) });
    return result;
  },
};

describe.each(['election', 'log-replication', 'kv-store', 'snapshots', 'membership', 'gossip'])('%s', (stage) => {
  // The news of stage 09 spreads in a picture of 30 members.
  const steps = stepsOf(stage).filter(({ milestone }) => milestone !== 'dissemination');
  const played = new Map<number, Promise<PlayedScene[]>>();
  const playAfter = (step: number) => {
    if (!played.has(step))
      played.set(
        step,
        checkpoint(stage, step).then((file) => play(stage, file)),
      );
    return played.get(step);
  };

  test.each(steps)('the film of step $number shows what its sentence says', async ({ number, milestone }) => {
    const [before, after] = [await playAfter(number - 1), await playAfter(number)].map((scenes) =>
      scenes?.find((scene) => scene.milestone === milestone),
    );
    expectToShowItsSentence(stage, before);
    expectToShowItsSentence(stage, after);
    expect(after && findFalseSentences(describeGoal(stage, after, 'en')?.text ?? '', filmOf(after))).toEqual([]);
    expect(filmTable(filmOf(before), 'en')).not.toEqual(filmTable(filmOf(after), 'en'));
  });

  test.each(Object.entries(mistakes))('a file that %s gets small films, or none', async (name, mistake) => {
    const correct = Object.entries(boundHandlers(await load(stage, `${stage}.ts`)));
    const file = Object.fromEntries(correct.map(([id, run]) => [id, (...args: unknown[]) => mistake(run, args)]));
    const sizes = (await play(stage, file)).map((scene) => JSON.stringify(scene).length);
    expect(Math.max(0, ...sizes)).toBeLessThan(100_000);
    if (name.startsWith('repeats')) expect(sizes).not.toEqual([]);
  });

  test('the answers of the questions are short, and their captions cover their beats', async () => {
    let count = 0;
    for (const { number, milestone } of steps) {
      const file = await checkpoint(stage, number);
      for await (const run of playAnswers(stage, file, importReference, { passed: [milestone], which: 'all' })) {
        expectAClearFilm(filmOf(run));
        count += 1;
      }
    }
    expect(count).toBeGreaterThanOrEqual(3);
  });

  test('each sentence agrees with its film, for all checkpoints, variants and mutants', async () => {
    const problems: string[] = [];
    for (const path of [`${stage}.ts`, ...checkpointsOf(stage), ...variantsOf(stage), ...mutantsOf(stage)]) {
      const file = await load(stage, path);
      for (const { milestone } of steps)
        for await (const scene of playScene(stage, file, importReference, milestone))
          problems.push(...falseSentencesOf(stage, scene).map((sentence) => `${path}, ${milestone}: ${sentence}`));
    }
    expect(problems).toEqual([]);
  });
});

test('a run that no sentence fits gets the caption of its deciding beat, and no reason', async () => {
  const file = boundHandlers(await checkpoint('log-replication', 1));
  const onCommand = (state: unknown, command: unknown): unknown => file.onCommand?.(state, command, { save() {} });
  const scenes = await play('log-replication', { ...file, onCommand }, []);
  const grade = { stage: 'log-replication', milestones: [{ id: 'leader-appends', passed: false }], scenes };
  expect(sceneOfStep(grade, ['leader-appends'], 'en')).toMatchObject({
    works: false,
    text: 'The client sends `put x=A` to n1. n1 stores `x=A`.',
    matters: '',
  });
});

test('the film of the first page shows its crash within 6 seconds, and its result within 20', () => {
  const film = filmOf({ picture: welcomeFilm(references) });
  const crash = film.beats.findIndex(({ caption }) => caption.some(([id]) => id === 'crashes'));
  expect(crash).toBeGreaterThan(0);
  expect(secondsUntil(film, crash)).toBeLessThanOrEqual(6);
  expectAClearFilm(film);
});

test.each([
  ['log-replication', 'commits-by-majority', 'only-its-own-term/counts-older-terms'],
  ['membership', 'one-at-a-time', 'one-at-a-time/does-not-wait'],
  ['gossip', 'precedence', 'precedence/last-message-wins'],
])('%s: the film of %s shows the harm of a typical mistake', async (stage, milestone, mutant) => {
  const scenes = await play(stage, await load(stage, `mutants/${mutant}.ts`));
  const scene = scenes.find((each) => each.milestone === milestone);
  expect(scene?.outcome).toBe('harm');
  expectToShowItsSentence(stage, scene);
});
