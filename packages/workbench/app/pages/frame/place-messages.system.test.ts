/** Tests that no label of a message covers another label or the name of a node. */
import { completeTranslation } from '@weekend/protocol/language';
import type { Film } from '@weekend/trace-view/film';
import { describe, expect, test } from 'vitest';
import { decode, Session, type View } from '../../../run/index.ts';
import { modulesBy } from '../../../run/testing.ts';
import { playGoals, playWelcome } from '../../../server/grades/goals.ts';
import { en } from '../../messages/en.ts';
import { ja } from '../../messages/ja.ts';
import { listMessages } from '../film/list-messages.ts';
import type { DrawnMessage } from './drawn.ts';
import { formatMessage } from './format-message.ts';
import { type Box, layOutRing, overlap, type RingLayout } from './geometry.ts';
import { placeMessages, type Route } from './place-messages.ts';

const words = { en, ja: completeTranslation(en, ja) };

function findCovered(routes: readonly Route[], { places }: RingLayout): string[] {
  const names = [...places].map(([text, centre]) => ({ text, box: { centre, width: 46, height: 34 } satisfies Box }));
  const labels = routes.flatMap(({ text, box }) => (box ? { text, box } : []));
  return labels.flatMap((label, i) =>
    [...names, ...labels.slice(0, i)].flatMap(({ text, box }) =>
      overlap(box, label.box) > 0 ? `${label.text} covers ${text}` : [],
    ),
  );
}

/** Yields the moments of a run with writes and a crash of the leader. */
function* play(query: string): Generator<View> {
  const run = new Session(decode(new URLSearchParams(query)).setup, modulesBy('reference'));
  for (let step = 1; step <= 200 && run.step(); step++) {
    const node = run.view().nodes.find(({ role }) => role === 'leader')?.address;
    if (node && step % 40 === 0) run.act({ kind: 'ask', node, ask: { kind: 'put', key: 'x', value: 'A', flags: 0 } });
    if (node && step === 100) run.act({ kind: 'crash', node });
    yield run.view();
  }
}

describe.for(['en', 'ja'] as const)('in %s', (language) => {
  const formatWith = (nodes: Parameters<typeof formatMessage>[1]) => (message: DrawnMessage) =>
    formatMessage(message, nodes, words[language], language);
  const queries = [3, 5, 9].flatMap((nodes) => ['1', '2', '3&net=rough'].map((seed) => `nodes=${nodes}&seed=${seed}`));

  test.for(queries)('the labels of the run %s cover nothing, and stand still', (query) => {
    const isLabelled: boolean[] = [];
    let earlier: Route[] = [];
    for (const view of play(query)) {
      const nodes = view.nodes.map(({ address, term }) => ({ name: address, term }));
      const layout = layOutRing(
        nodes.map(({ name }) => name),
        true,
        300,
      );
      const messages = view.packets.map((packet): DrawnMessage => ({ ...packet, fate: 'arrives', progress: 0.5 }));
      const routes = placeMessages(messages, formatWith(nodes), layout, earlier);
      expect(findCovered(routes, layout)).toEqual([]);
      for (const { message, text, box } of routes) {
        const before = earlier.find((each) => each.message.id === message.id && each.text === text);
        if (before || message.isRoutine) expect(box).toBe(before?.box);
        else isLabelled.push(box !== undefined);
      }
      earlier = routes;
    }
    // A picture without labels would cover nothing either.
    expect(isLabelled.filter(Boolean).length / isLabelled.length).toBeGreaterThan(1 / 3);
  });

  function findCoveredInFilm(film: Film): string[] {
    const hasClient = JSON.stringify(film).includes('"client"');
    return film.beats.flatMap(({ frames }, beat) =>
      frames.flatMap(({ nodes }, landed) => {
        const layout = layOutRing(
          nodes.map(({ name }) => name),
          hasClient,
        );
        const routes = placeMessages(listMessages(film, beat, landed), formatWith(nodes), layout, []);
        expect(routes.filter(({ box }) => !box)).toEqual([]);
        return findCovered(routes, layout);
      }),
    );
  }

  test('each message of a film has a label, which covers nothing', async () => {
    const goals = await Promise.all(
      ['election', 'log-replication', 'kv-store', 'snapshots', 'membership', 'gossip'].map(playGoals),
    );
    const pictures = [await playWelcome(), ...goals.flat().map(({ picture }) => picture)];
    const films = pictures.flatMap((picture) => (picture?.kind === 'film' ? picture.film : []));
    expect(films.length).toBeGreaterThan(15);
    expect(films.flatMap(findCoveredInFilm)).toEqual([]);
  });
});
