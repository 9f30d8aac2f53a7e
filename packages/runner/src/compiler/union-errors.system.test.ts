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

test('an error names a member of a union only if the value’s `kind` selects it', async () => {
  const code = [
    "import type { Answer, Read, Request, Write } from '@weekend/raft';",
    'const whole = (request: Request): Write => request;',
    'const read = (ask: Read): Write => ask;',
    "const bare = (world: World<Raft>, answer: Answer) => world.send('c1', answer);",
    "const put = (): Write => ({ kind: 'put', key: 'x' });",
    "const lead = (s: State, role: { kind: 'leader' }) => void (s.role = role);",
    "const spread = (world: World<Raft>, answer: Answer, { id }: Request) => world.send('c1', { id, ...answer });",
    'const copy = (request: Request): Write => ({ ...request });',
    "const m = { kind: 'unknown' } as const; const constant = (world: World<Raft>) => world.send('c1', m);",
    "const r = { kind: 'Reply' } as const; const reply = (world: World<Raft>) => world.send('c1', { ...r });",
    "const p = { kind: 'put', key: 'x' } as const; const part = (): Write => ({ ...p });",
    "type Won = { kind: 'victory'; term: number }; const won = (): Won | Request => ({\n  kind: 'victory',\n});",
    "const unnamed = (world: World<Raft>) => world.send('n2', { term: 1, voteGranted: true });",
  ];
  const compiled = await typeCheck(submission(appendToReference(code.join('\n'))), election.imports);
  expect(compiled.kind === 'compiles' && compiled.warnings?.map(({ message }) => message)).toEqual([
    "Type 'Request' is not assignable to type 'Write'.",
    expect.stringMatching(/kind: "get".* is not assignable to type 'Write'\.$/),
    expect.stringMatching(/^Argument of type 'Answer' .* type 'Message'\.$/),
    expect.stringContaining('value, flags'),
    expect.stringContaining('nextIndex, matchIndex'),
    expect.stringMatching(/^Argument .* is not assignable to type 'Message'\.$/),
    expect.stringMatching(/^Type .* is not assignable to type 'Write'\.$/),
    expect.stringMatching(/^Argument .*'unknown'.* parameter of type 'Message'\.$/),
    expect.stringContaining("'Reply': id, answer"),
    expect.stringContaining('value, flags'),
    expect.stringContaining("Property 'term' is missing"),
    expect.stringContaining("Property 'kind' is missing"),
  ]);
});
