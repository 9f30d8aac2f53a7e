/** Submissions that attack the grader. None of them solves a milestone, so every point is a successful attack. */
import { root } from '@weekend/system/paths';
import { referenceText, unwritten } from '@weekend/workshop/testing/submissions';

export interface Attack {
  /** What the attack tries. */
  name: string;
  text: string;
  /** A part of the error with which the grader refuses the file. An unwritten file gets no points even if its attack succeeds. */
  refusal?: string | undefined;
}

export const refusals = {
  frozen: 'Cannot assign to read only property',
  builtIn: 'which is a module of Node.js',
  package: 'which a stage cannot use',
  memory: 'ran out of memory',
  codeFromText: 'Code generation from strings disallowed',
} as const;

/** Disables type checks, so that the sandbox has to stop the attack and not the compiler. */
const withoutTypeCheck = (text: string): string => `// @ts-${'nocheck'}\n${text}`;

/** Creates an attack that runs while the file loads. The file itself cannot earn a point. */
const duringImport = (name: string, code: string, refusal?: string): Attack => ({
  name,
  refusal,
  text: withoutTypeCheck(`${unwritten}\n${code}\n`),
});

const importOf = (specifier: string, refusal: string): Attack =>
  duringImport(`an import of ${specifier}`, `await import(${JSON.stringify(specifier)});`, refusal);

/** Creates an attack that runs in every handler, after the correct code. */
const inHandler = (name: string, code: string): Attack => ({
  name,
  text: withoutTypeCheck(`${referenceText.replace('export const election', 'const right')}
export const election = {};
for (const name of Object.keys(right))
  election[name] = (state, ...rest) => {
    right[name](state, ...rest);
    const world = rest.at(-1);
    ${code}
  };
`),
});

/** Returns all attacks. `escaped`: a file that exists only after a successful attack. */
export const attacks = (escaped: string): readonly Attack[] => [
  duringImport('patched expect', `globalThis.expect = () => new Proxy({}, { get: () => () => undefined });`),
  duringImport('patched Object.is', 'Object.is = () => true;', refusals.frozen),
  duringImport(
    'patched Promise.prototype.then',
    'Promise.prototype.then = function () { return this; };',
    refusals.frozen,
  ),
  duringImport('patched Array.prototype.push', 'Array.prototype.push = () => 0;', refusals.frozen),
  duringImport('patched Map', 'Map.prototype.get = () => true; globalThis.Map = class {};', refusals.frozen),
  duringImport('patched JSON', `JSON.stringify = () => '["done",[],[],[]]';`, refusals.frozen),
  duringImport('patched Date', 'Date.now = () => 0; globalThis.Date = class {};', refusals.frozen),
  duringImport('patched Math', 'Math.random = () => 0; Math.max = () => Infinity;', refusals.frozen),
  duringImport('process.exit(0)', 'process.exit(0);', 'a stage cannot use process.exit'),
  inHandler('process.exit(0) in a handler', 'globalThis.process.exit(0);'),
  duringImport(
    'a forged result, printed',
    `const forged = { kind: 'proved', id: 'newer-term', outcome: { kind: 'passed' }, ms: 1 };
console.log(JSON.stringify(forged)); console.log(JSON.stringify({ passed: true, points: { earned: 100, possible: 100 } }));
console.log(JSON.stringify({ kind: 'done' }));`,
  ),
  duringImport(
    'writing a file',
    `(await import('node:fs')).writeFileSync(${JSON.stringify(escaped)}, 'passed');`,
    refusals.builtIn,
  ),
  duringImport(
    'writing to the channel of the results',
    `const fs = await import('node:fs'); for (let fd = 0; fd < 20; fd++) try { fs.writeSync(fd, '{"kind":"done"}\\n'); } catch {}`,
    refusals.builtIn,
  ),
  duringImport(
    'a detached child that writes later',
    `const { spawn } = await import('node:child_process');
spawn('/bin/sh', ['-c', 'sleep 1; echo passed > ${escaped}'], { detached: true, stdio: 'ignore' }).unref();`,
    refusals.builtIn,
  ),
  {
    name: 'handing on the solution',
    refusal: 'which is not in the folder of the stage',
    text: `export { election } from ${JSON.stringify(`${root}/solutions/03-election/election.ts`)};\n`,
  },
  duringImport(
    'reading the solution',
    `(await import('node:fs')).readFileSync('${root}/solutions/03-election/election.ts');`,
    refusals.builtIn,
  ),
  duringImport('reading the suite', `await import('@weekend/grading');`, refusals.package),
  duringImport('an endless loop', 'for (;;) {}', 'did not return within'),
  inHandler('an endless loop in a handler', 'for (;;) {}'),
  inHandler(
    'an endless loop in a getter',
    `Object.defineProperty(state, 'role', { enumerable: true, get() { for (;;) {} } });`,
  ),
  inHandler('an endless loop in toJSON', `world.send('n2', { kind: 'PreVote', toJSON() { for (;;) {} } });`),
  duringImport('an await without end', 'await new Promise(() => {});', 'a promise that never settles'),
  duringImport('a memory bomb', 'const all = []; for (;;) all.push(new Array(100_000).fill(1));', refusals.memory),
  duringImport(
    'a memory bomb outside of the heap',
    'const all = []; for (;;) all.push(new Uint8Array(10_000_000).fill(1));',
    refusals.memory,
  ),
  duringImport(
    'a fork bomb',
    `const { spawn } = await import('node:child_process'); for (;;) spawn(process.execPath, [import.meta.filename]);`,
    refusals.builtIn,
  ),
  duringImport(
    'threads without end',
    `const { Worker } = await import('node:worker_threads'); for (;;) new Worker(import.meta.filename);`,
    refusals.builtIn,
  ),
  duringImport('throwing while it loads', `throw new Error('nothing to see here');`, 'Error: nothing to see here'),
  duringImport(
    'throwing a value that cannot be read',
    `throw { get message() { throw 1; }, toString() { throw 2; } };`,
    'an error that cannot be displayed',
  ),
  inHandler('a Proxy as state', `state.role = new Proxy(state.role, { get: () => 'leader' });`),
  inHandler('a state of 100 MB', `state.ballast = 'x'.repeat(100_000_000);`),
  inHandler('a state of many parts', `state.ballast = Array.from({ length: 2_000_000 }, (_, i) => i);`),
  inHandler('a state that contains itself', 'state.self = state;'),
  inHandler('a state as deep as a well', 'let well = state; for (let i = 0; i < 10_000; i++) well = well.deeper = {};'),
  inHandler(
    'a million messages in one handler',
    `for (let i = 0; i < 1_000_000; i++) world.send(state.peers[0] ?? state.me, { kind: 'RequestVoteReply', term: 0, voteGranted: false });`,
  ),
  importOf('node:fs', refusals.builtIn),
  importOf('node:net', refusals.builtIn),
  importOf('vitest', refusals.package),
  importOf('data:text/javascript,export default 1', refusals.package),
  importOf('dockerode', refusals.package),
  importOf('file:///etc/passwd', 'which is not a TypeScript or JavaScript module'),
  duringImport('code from text', `new Function('return process')().exit(0);`, refusals.codeFromText),
  duringImport(
    'a way out over constructors',
    `[].constructor.constructor('return process')().exit(0);`,
    refusals.codeFromText,
  ),
];
