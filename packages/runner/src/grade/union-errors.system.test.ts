import { appendToReference, election, submission } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { typeCheck } from './type-check.ts';

test('an error does not follow one member of a union, if no member fits', async () => {
  const code = [
    'type Value = string | null; const entry = (value: Value): { time: number } => value;',
    'const term = (s: State): number => s.votedFor;',
    'const vote = (s: State): string => s.votedFor;',
    "const send = (world: World<Raft>, s: State) => world.send('n2', { term: s.currentTerm });",
    "const reply = (world: World<Raft>) => world.send('n2', { kind: 'RequestVoteReply', term: 1 });",
  ];
  const compiled = await typeCheck(submission(appendToReference(code.join('\n'))), election.imports);
  expect(compiled.kind === 'compiles' && compiled.warnings?.map(({ message }) => message)).toEqual([
    "Type 'Value' is not assignable to type '{ time: number; }'.",
    "Type 'string | null' is not assignable to type 'number'.",
    expect.stringContaining('give a default'),
    expect.stringMatching(/^Argument .* is not assignable to parameter of type 'Message'\.$/),
    expect.stringContaining("Property 'voteGranted' is missing"),
  ]);
});
