import { expect, test } from 'vitest';
import { taskOf } from './chapters.ts';
import { Pieces } from './pieces.ts';

const pieces = new Pieces(String);

test.each(['en', 'ja'])('an ending has each step without milestones (%s)', (language) => {
  const ending = taskOf('own-raft', language, pieces)?.ending;
  expect(ending?.title).toContain('8');
  expect(ending?.html).toMatch(/kill leader.*<h3[^>]*>[^<]*9.*cluster heal/s);
  expect(taskOf('log-store', language, pieces)?.ending?.html).not.toContain('<h3');
});
