/** Tests `class grade --swarm` with an imitated engine: the marks equal those of one machine, or the run names the cause. */
// @module-tag isolated

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { UserError } from '@weekend/system/errors';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type MockMachine, MockSwarm, mockMachine, mockRegistry } from '../../testing/mock-swarm.ts';
import { type ClassGradeOptions, classGrade } from '../class-grade.ts';
import { defaultIsolatedLimits } from '../isolated-limits.ts';

const firstStep = readFileSync(join(root, 'solutions/01-concurrency/checkpoints/step-1.ts'), 'utf8');
const files = { ada: firstStep, ben: `${firstStep}\nthrow new Error('crash');` };
const { host, username, password } = mockRegistry;

let swarm: MockSwarm;
let folder: string;
let printed: string[];
let csvOfOneMachine: string | undefined;

beforeEach(async () => {
  [swarm, folder, printed] = [new MockSwarm(), temporaryFolder(), []];
  vi.stubEnv('DOCKER_HOST', await swarm.listen());
  vi.stubEnv('DOCKER_CONFIG', folder);
  vi.stubEnv('DOCKER_CERT_PATH', undefined);
  vi.stubEnv('DOCKER_TLS_VERIFY', undefined);
  vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  vi.spyOn(process.stderr, 'write').mockImplementation((line) => printed.push(String(line)) > 0);
  for (const [student, text] of Object.entries(files)) {
    mkdirSync(join(folder, 'class', student), { recursive: true });
    writeFileSync(join(folder, 'class', student, 'concurrency.ts'), text);
  }
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

/** Grades the class, and returns class.csv. */
async function grade(options: Partial<ClassGradeOptions> = {}): Promise<string> {
  const all = { stage: ['concurrency'], docker: true, swarm: true, out: join(folder, 'out'), ...options };
  await classGrade(join(folder, 'class'), all, '1.0.0');
  return readFileSync(join(all.out, 'class.csv'), 'utf8');
}

async function expectSameMarks(options?: Partial<ClassGradeOptions>): Promise<void> {
  csvOfOneMachine ??= await grade({ docker: false, swarm: false, out: temporaryFolder() });
  expect(csvOfOneMachine).toMatch(/ada,10,18,.*ben,0,18,/s);
  expect(await grade(options)).toBe(csvOfOneMachine);
  expect([...swarm.services, ...swarm.configs]).toEqual([]);
}

async function expectStop(cause: RegExp, options?: Partial<ClassGradeOptions>): Promise<void> {
  const run = grade(options);
  await expect(run).rejects.toThrow(cause);
  await expect(run).rejects.toBeInstanceOf(UserError);
}

const linesWith = (words: string): string[] => printed.filter((line) => line.includes(words));
const endingAs = (State: string, Err: string): Partial<MockMachine> => ({ runTask: () => ({ State, Err }) });
const writeConfig = (config: object): void => writeFileSync(join(folder, 'config.json'), JSON.stringify(config));
const logIn = (secret: string): void => writeConfig({ auths: { [host]: { auth: btoa(`${username}:${secret}`) } } });
const threeWorkers = (settings: Partial<MockMachine>): MockMachine[] =>
  ['a', 'b', 'c'].map((name) => mockMachine(name, settings));

function losePower(this: MockMachine): { State: string } {
  this.Status.State = 'down';
  return { State: 'running' };
}

function leaveSwarm(this: MockMachine): { State: string } {
  swarm.machines = swarm.machines.filter((machine) => machine !== this);
  return { State: 'running' };
}

test('the first run leaves out each machine without the image', async () => {
  swarm.machines = [...threeWorkers({ hasImage: false }), mockMachine('manager')];
  await expectSameMarks({ jobs: 1 });
  expect(swarm.placements).toEqual(['a', 'b', 'c', 'manager', 'manager']);
  expect(linesWith('ssh b')).toEqual([
    expect.stringMatching(/docker save raft-weekend-swarm:\w+ \| ssh b docker load/),
  ]);
});

test('a student’s crash is a result, and does not move the job', async () => {
  swarm.machines = threeWorkers({});
  await expectSameMarks();
  expect(swarm.placements).toEqual(['a', 'a']);
});

test.for<[string, Partial<MockMachine>]>([
  ['loses its power', { runTask: losePower }],
  ['is removed', { runTask: leaveSwarm }],
  ['restarts', endingAs('failed', 'task: non-zero exit (255)')],
  ['kills the container', endingAs('failed', 'task: non-zero exit (137)')],
  ['loses the container', endingAs('failed', 'No such container')],
  ['rejects the task', endingAs('rejected', 'no space left on device')],
  ['sends a part of the log', { log: 'cut' }],
  ['sends no log', { log: 'error' }],
])('a job moves if its worker %s', async ([, settings]) => {
  swarm.machines = [mockMachine('worker', settings), mockMachine('manager')];
  await expectSameMarks();
  expect(linesWith('worker could not finish a job')).toHaveLength(1);
});

test('a job that loses three machines stays blank, and the next run repeats it', async () => {
  swarm.machines = [...threeWorkers({ runTask: losePower }), mockMachine('manager')];
  expect(await grade({ jobs: 1 })).toMatch(/ada,,18,.*failed on 3 machines.*ben,0,18,/s);
  await expectSameMarks();
});

test.for([
  { code: 1, placements: 'aa' },
  { code: 137, placements: 'aabb' },
])('a task that always exits with $code leaves a blank, and does not stop the run', async ({ code, placements }) => {
  swarm.machines = threeWorkers(endingAs('failed', `task: non-zero exit (${code})`)).slice(0, 2);
  expect(await grade()).toMatch(/ada,,18,.*non-zero exit.*ben,,18,/s);
  expect(swarm.placements.sort().join('')).toBe(placements);
});

test('a waiting job prints the reason once, and its time limit has not begun', async () => {
  swarm.machines = [mockMachine('manager')];
  swarm.busyPolls = 3;
  const now = performance.now.bind(performance);
  vi.spyOn(performance, 'now').mockImplementation(
    () => now() - Math.max(swarm.busyPolls, 0) * defaultIsolatedLimits.wallMs,
  );
  await expectSameMarks();
  expect(linesWith('insufficient resources')).toHaveLength(1);
});

test('without a usable machine, the run stops with each cause and keeps the finished marks', async () => {
  function finishAndDrain(this: MockMachine): { State: string } {
    this.Spec.Availability = 'drain';
    return { State: 'complete' };
  }
  swarm.machines = [
    mockMachine('a', { runTask: finishAndDrain }),
    mockMachine('b', { Status: { State: 'down' } }),
    mockMachine('c', { hasImage: false }),
    mockMachine('d', endingAs('failed', 'starting container failed: no space')),
  ];
  await expectStop(/a: drain\s+b: down\s+c: No such image.*\s+d: .*no space/, { jobs: 1 });
  swarm.machines = [mockMachine('new')];
  await expectSameMarks();
  expect(swarm.placements).toEqual(['a', 'c', 'd', 'new']);
});

test('a failed manager stops the run with the cause', async () => {
  function loseLeader(): { State: string } {
    swarm.hasLeader = false;
    return { State: 'running' };
  }
  swarm.machines = [mockMachine('manager', { runTask: loseLeader })];
  await expectStop(/manager of the swarm failed: .*does not have a leader/);
});

test('the machines pull from a registry with the mentor’s login, and one that cannot is named', async () => {
  swarm.machines = [mockMachine('offline', { hasImage: false, canPull: false }), ...threeWorkers({ hasImage: false })];
  logIn(password);
  await expectSameMarks({ registry: `${host}/course/` });
  expect(linesWith('offline could not pull')).toEqual([
    expect.stringContaining(`docker pull ${host}/course/raft-weekend-swarm:`),
  ]);
  expect(linesWith(password)).toEqual([]);
});

test('the login can come from a credential helper', async () => {
  swarm.machines = threeWorkers({ hasImage: false });
  const script = `#!/bin/sh\n[ "$1 $(cat)" = 'get ${host}' ] && echo '{"Username":"${username}","Secret":"${password}"}'`;
  writeFileSync(join(folder, 'docker-credential-mock'), script, { mode: 0o700 });
  vi.stubEnv('PATH', `${folder}${delimiter}${process.env.PATH}`);
  writeConfig({ credsStore: 'missing', credHelpers: { [host]: 'mock' } });
  await expectSameMarks({ registry: host });
});

test('a wrong registry, a wrong password or a paused swarm stops --regrade before it deletes a mark', async () => {
  swarm.machines = [mockMachine('manager')];
  await grade();
  logIn('wrong');
  await expectStop(/unauthorized.*docker login registry.test:5000/s, { registry: host, regrade: true });
  for (const registry of ['localhost', 'server:5000', 'mydocker.io'])
    await expectStop(/Cannot push.*no such host/, { registry, regrade: true });
  swarm.machines = [mockMachine('manager', { Spec: { Availability: 'pause' } })];
  await expectStop(/manager: pause/, { regrade: true });
  swarm.machines = [mockMachine('unused')];
  await expectSameMarks();
  expect(swarm.placements).not.toContain('unused');
});

test.for(['', 'mentor', 'mentor/a.b', 'https://registry.test', 'docker.io/mentor', 'Index.Docker.io:443/mentor'])(
  'refuses the registry "%s"',
  (registry) => expectStop(/Expected: the host of a private registry/, { registry }),
);
