/** Compares the picture of each open question with the situation that its text describes. */
import type { Frame } from '@weekend/trace-view/film';
import { expect, test } from 'vitest';
import { checkpoint, importReference, stepsOf } from '../../testing/scenes.ts';
import { playAnswers } from './play.ts';

/** Returns each node's role, term and log, or how a member lists the others. `/` says that a link is broken. */
function describeFrame({ nodes, cut }: Frame): string {
  const described = nodes.map(({ role, term, log, facts, isPaused }) => {
    if (role === 'member') return isPaused ? 'paused' : `${Object.values(facts)}`;
    return `${role}${term}[${log.map((entry) => (entry.kind === 'snapshot' ? 'snapshot' : entry.term))}]`;
  });
  return described.join(' ') + (cut.length > 0 ? ' /' : '');
}

/** One line for each question, in the order of the steps. */
const situations = {
  election: [
    'leader1[] candidate2[] follower1[] /',
    'candidate1[] candidate1[] candidate1[]',
    'leader1[] follower1[] candidate1[]',
    'candidate4[1,1,1] leader2[2] follower2[2]',
    'leader1[1] follower1[1] candidate2[] follower1[] follower1[]',
    'no picture',
  ],
  'log-replication': [
    'leader1[] leader2[] follower2[] /',
    'leader1[1] follower3[2] leader3[2]',
    'leader1[1] follower1[1] follower0[]',
    'down1[1] leader2[1] follower2[] follower2[] follower0[]',
    'leader3[1] follower3[1] candidate4[2]',
    'down1[1] leader2[1] follower2[]',
  ],
  'kv-store': [
    'no picture',
    'leader1[] follower1[] follower0[] /',
    'down1[1] leader2[1,2,2] follower2[1,2]',
    'leader1[1,1] follower1[1,1] follower1[1,1] /',
    'no picture',
  ],
  snapshots: [
    'leader1[1,1,1] follower1[snapshot] candidate2[]',
    'leader1[1,1,1,1,1] follower1[snapshot,1] follower1[1]',
    'leader1[snapshot,1] follower1[1,1,1,1] follower1[snapshot]',
  ],
  membership: [
    'leader1[1,1] leader2[1,2] follower2[1] /',
    'leader1[1,1] follower1[1,1] candidate2[1] follower1[1]',
    'leader1[1,1] down1[1] down1[1]',
  ],
  gossip: ['alive alive paused', 'dead alive alive', 'alive,alive alive,alive /'],
};

test.each(Object.entries(situations))('the questions of %s show their situations', async (stage, expected) => {
  const shown: string[] = [];
  for (const { number, milestone } of stepsOf(stage)) {
    const file = await checkpoint(stage, number);
    for await (const { picture } of playAnswers(stage, file, importReference, { passed: [milestone], which: 'all' })) {
      if (picture?.kind !== 'film') continue;
      const { beats, deciding, situation = -1 } = picture.film;
      expect(situation, milestone).toBeLessThan(deciding);
      const frame = beats[situation]?.frames.at(-1);
      shown.push(frame ? describeFrame(frame) : 'no picture');
    }
  }
  expect(shown).toEqual(expected);
});
