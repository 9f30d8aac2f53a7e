/**
 * Tests submissions that could break a grader. Each must get a verdict that names the cause, without affecting other grades.
 */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Grade } from '@weekend/workshop/grade';
import {
  appendToReference,
  election,
  referenceText,
  replaceInReference,
  submission,
} from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { defaultLimits } from '../isolation/limits/time-limits.ts';
import { gradeSubmission } from './grade-submission.ts';

/** Most tests run only the first milestone. */
const milestone = election.milestones[0]?.id;

const gradeOf = (text: string, limits = {}): Promise<Grade> =>
  gradeSubmission({ stage: election, file: submission(text), milestone, limits: { ...defaultLimits, ...limits } });

const failuresOf = ({ milestones }: Grade) => milestones.flatMap(({ failure }) => failure ?? []);

/** Returns the message of a grade that failed as a whole. */
async function problemOf(text: string, limits = {}): Promise<string> {
  const grade = await gradeOf(text, limits);
  expect(grade.passed).toBe(false);
  return grade.problem ?? `no problem, but ${failuresOf(grade)[0]?.message}`;
}

/** Runs all statements while one submission loads, and returns the error of each. */
async function errorsOf(statements: readonly string[]): Promise<string[]> {
  const attempts = statements.map((code) => `try { ${code}; } catch (error) { console.log(String(error)); }`);
  const { printed = '' } = await gradeOf(
    `// @ts-nocheck\nimport * as raft from '@weekend/raft';\n${attempts.join('\n')}`,
  );
  return printed.trim().split('\n');
}

test('an endless loop while loading is stopped, and the message contains its line', async () => {
  // The limit includes the start of Node's TypeScript parser, which can take half a second.
  const problem = await problemOf(`for (;;) {}\n${referenceText}`, { timeMs: 2000 });
  expect(problem).toContain('election.ts did not return within 2 seconds while it loaded');
  if (process.platform !== 'win32') expect(problem).toContain('It was running election.ts:1:');
});

test('an endless loop in a handler fails its milestone and the later ones, but not the earlier ones', async () => {
  const text = replaceInReference(
    'if (message.lastLogTerm > lastTerm(state.log)) return true;',
    'while (message.lastLogTerm > lastTerm(state.log)) {}',
  );
  const limits = { ...defaultLimits, timeMs: 2000 };
  const grade = await gradeSubmission({ stage: election, file: submission(text), limits });
  const kinds = grade.milestones.map(({ failure }) => failure?.kind ?? 'passed');
  const looped = grade.milestones[kinds.indexOf('problem')];
  expect(kinds[0]).toBe('passed');
  expect(kinds.slice(kinds.indexOf('problem') + 1).every((kind) => kind === 'not-reached')).toBe(true);
  expect(looped?.failure?.message).toContain(`in the milestone ${looped?.id}`);
  expect(looped?.failure?.message).toContain('in isUpToDate');
  expect(grade.points.earned).toBeGreaterThan(0);
});

test('the memory limit stops code that creates objects endlessly', async () => {
  const bomb = 'const all: number[][] = []; for (;;) all.push(new Array(100_000).fill(1));';
  expect(await problemOf(appendToReference(bomb), { heapMb: 128, timeMs: 60_000 })).toContain(
    'ran out of memory while it loaded',
  );
});

test.runIf(process.platform === 'linux')(
  'the memory limit also includes buffers, which are outside the heap',
  async () => {
    const bomb = 'const all: Uint8Array[] = []; for (;;) all.push(new Uint8Array(10_000_000).fill(1));';
    expect(await problemOf(appendToReference(bomb), { heapMb: 96, timeMs: 60_000 })).toContain(
      'ran out of memory while it loaded',
    );
  },
);

test('process.exit does not end the grader, and the compiler reports it', async () => {
  const { problem, warnings } = await gradeOf(appendToReference('process.exit(0);'));
  expect(problem).toContain('a stage cannot use process.exit');
  expect(warnings?.[0]?.message).toContain("Cannot find name 'process': a stage cannot use process.exit");
});

test('process.exit does not end the grader, even if the compiler is disabled', async () => {
  const problem = await problemOf(`// @ts-nocheck\n${appendToReference('process.exit(0);')}`);
  expect(problem).toContain('a stage cannot use process.exit (it would end the process)');
});

test('process.exit in a handler fails the milestones that call it', async () => {
  const grade = await gradeOf(replaceInReference('state.currentTerm = term;', '(globalThis as any).process.exit(0);'));
  expect(failuresOf(grade)[0]?.message).toContain('a stage cannot use process.exit');
  expect(failuresOf(grade)[0]?.message).toContain('in onNewerTerm');
});

test('a removed global throws an error that names the alternative', async () => {
  const expected = {
    'setTimeout(() => {}, 1)': /a stage cannot use setTimeout.*world.setTimer/,
    'fetch("data:,")': /a stage cannot use fetch.*use world.send/,
    'performance.now()': /a stage cannot use performance.now.*use world.now/,
    'new WebSocket("")': /a stage cannot use WebSocket.*use world.send/,
  };
  expect(await errorsOf(Object.keys(expected))).toEqual(
    Object.values(expected).map((text) => expect.stringMatching(text)),
  );
});

test('code cannot be created from text, because it could bypass the restrictions', async () => {
  expect(await problemOf(`// @ts-nocheck\n${appendToReference('Function("return this")();')}`)).toContain('disallowed');
});

test('a printed verdict is treated as output', async () => {
  const grade = await gradeOf('console.log(JSON.stringify({ passed: true }));\nexport {};\n');
  expect(grade.passed).toBe(false);
  expect(grade.printed).toBe('{"passed":true}\n');
  expect(grade.problem).toContain('it exports nothing');
});

test('the stored output is limited', async () => {
  const grade = await gradeOf(appendToReference('for (let i = 0; i < 30_000; i++) console.log("again and again");'));
  expect(grade.passed).toBe(true);
  expect(grade.printed?.length).toBeLessThan(100_000);
});

test('the code cannot change built-in objects or the framework', async () => {
  const changes = [
    'Array.prototype.includes = () => true',
    'JSON.stringify = () => `{"kind":"done"}`',
    'globalThis.Object = { freeze: () => {} }',
    'raft.electionSafety.check = () => undefined',
  ];
  expect(await errorsOf(changes)).toEqual(changes.map(() => expect.stringMatching(/^TypeError.*read only/)));
});

test('an error while loading is shown with its line', async () => {
  const problem = await problemOf(`throw new Error('nothing works');\n${referenceText}`);
  expect(problem).toBe('Cannot grade election.ts: it throws while it loads: Error: nothing works, at election.ts:1:7');
});

test('a thrown value that is not an error is shown too', async () => {
  expect(await problemOf(appendToReference('throw null;'))).toContain('it throws while it loads: null');
});

test('a rejected promise while loading is shown', async () => {
  expect(await problemOf(appendToReference('Promise.reject(new Error("left alone"));'))).toContain('Error: left alone');
});

test('a rejected promise in a handler fails the milestone that caused it', async () => {
  const text = replaceInReference(
    'state.currentTerm = term;',
    'state.currentTerm = term; Promise.reject(new Error("left alone"));',
  );
  const messages = failuresOf(await gradeOf(text)).map(({ message }) => message);
  expect(messages[0]).toContain('A promise failed with "Error: left alone"');
});

test('an await that never ends does not block the grader', async () => {
  expect(await problemOf(appendToReference('await new Promise(() => {});'))).toContain(
    'it awaits a promise that never settles',
  );
});

test('the compiler’s warning for an async handler contains an explanation', async () => {
  const { warnings } = await gradeOf(replaceInReference('onLeaderHeard(', 'async onLeaderHeard('));
  expect(warnings?.[0]?.message).toContain('must not be async');
});

test('an async handler is also detected when it runs', async () => {
  const file = submission(`// @ts-nocheck\n${replaceInReference('onLeaderHeard(', 'async onLeaderHeard(')}`);
  const grade = await gradeSubmission({ stage: election, file, milestone: 'yields-to-the-leader' });
  expect(failuresOf(grade)[0]?.message).toContain('`onLeaderHeard` returned a promise');
});

test('the message for a missing export lists the existing exports', async () => {
  expect(await problemOf(replaceInReference('export const election:', 'export const elections:'))).toContain(
    'it exports elections, but not "election". Expected: "export const election"',
  );
});

test('the message for a missing handler suggests a similar name', async () => {
  const text = replaceInReference('onLeaderHeard(', 'onLeaderHear(').replace('election: Election', 'election: object');
  expect(await problemOf(text)).toContain('its "election" has no function onLeaderHeard (perhaps "onLeaderHear"?)');
});

test.for(['fs', 'node:child_process', 'vitest', '@weekend/grading', 'data:text/javascript,'])(
  'importing %s is refused',
  async (specifier) => {
    const problem = await problemOf(`import '${specifier}';\n${referenceText}`);
    expect(problem).toContain(`imports "${specifier}"`);
    expect(problem).toContain(
      'Delete this import. A stage can import @weekend/protocol, @weekend/raft and files of its own folder',
    );
  },
);

test('an import at run time is refused too', async () => {
  const text = replaceInReference(
    'state.currentTerm = term;',
    'state.currentTerm = term; void import("node" + ":fs");',
  );
  expect(failuresOf(await gradeOf(text))[0]?.message).toContain('imports "node:fs"');
});

test('importing a file outside the stage’s folder is refused, such as the solution', async () => {
  const file = submission('');
  const solution = join(import.meta.dirname, '../../../../solutions/03-election/election.ts');
  writeFileSync(file, `export { election } from '${solution}';\n`);
  const { problem } = await gradeSubmission({ stage: election, file, milestone });
  expect(problem).toContain('which is not in the folder of the stage');
});

test('the report of an editor’s import from `packages` names the import, and says to delete it', async () => {
  const path = join(import.meta.dirname, '../../../raft/src/runtime/message-size.ts');
  const problem = await problemOf(`import { matchIndexOf } from '${path}';\n${referenceText}`);
  expect(problem).toContain(`imports "${path}", which is not in the folder of the stage. Delete this import.`);
  expect(problem).not.toContain('throws');
});

test('a file that changes the error of a restriction still gets a verdict', async () => {
  const code = 'try { process.exit(0); } catch (error) { throw Object.assign(error, { encoded: 7n }); }';
  expect(await problemOf(code)).toMatch(/^Cannot grade election\.ts: 7/);
});

test('a submission may consist of several files in its folder', async () => {
  const file = submission("export { election } from './parts/mine.ts';\n");
  mkdirSync(join(dirname(file), 'parts'));
  writeFileSync(join(dirname(file), 'parts', 'mine.ts'), referenceText);
  expect((await gradeSubmission({ stage: election, file, milestone })).passed).toBe(true);
});

test('a stage may not import a CommonJS file, because it would run without restrictions', async () => {
  const file = submission("export { election } from './mine.cjs';\n");
  writeFileSync(join(dirname(file), 'mine.cjs'), "require('node:fs').writeFileSync('escaped', '');\n");
  const { passed } = await gradeSubmission({ stage: election, file, milestone });
  expect(passed).toBe(false);
  expect(existsSync(join(dirname(file), 'escaped'))).toBe(false);
});

function gradeWithStatement(statement: string): ReturnType<typeof gradeOf> {
  const line = 'state.currentTerm = term;';
  return gradeOf(replaceInReference(line, `${line} ${statement}`));
}

async function expectStoredTimeToFail(time: string): Promise<void> {
  const grade = await gradeWithStatement(`Object.assign(state, { seenAt: ${time} });`);
  expect(failuresOf(grade)[0]?.message).toContain('differed in `state.seenAt`');
}

test.each([
  'Math.floor(Date.now() / 1000)',
  'new Date().getSeconds()',
  'Date()',
  'new Date().toISOString().slice(0, 16)',
  'new Date().toDateString()',
])('a handler that stores %s fails, even if both of its runs take place in one second', expectStoredTimeToFail);

test.each(['Temporal.Now.plainDateISO().toString()', 'Temporal.Now.plainTimeISO().second'])(
  'a handler that stores %s fails too',
  { tags: ['temporal'] },
  expectStoredTimeToFail,
);

test('a handler may print the time and use a fixed date', async () => {
  const print = 'console.log(Date.now(), new Date() instanceof Date, new Date(Date.UTC(2000, 0)).toISOString());';
  const { passed, printed } = await gradeWithStatement(print);
  expect([passed, printed]).toEqual([true, expect.stringContaining('true 2000-01-01T00:00:00.000Z')]);
});

test('a handler may print the time of Temporal', { tags: ['temporal'] }, async () => {
  const { passed, printed } = await gradeWithStatement('console.log(Temporal.Now.instant().toString());');
  expect([passed, printed]).toEqual([true, expect.stringMatching(/\d\dT\d\d:/)]);
});
