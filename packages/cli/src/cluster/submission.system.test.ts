/** Tests `--submission` of a cluster and of the generator, without Docker. */

import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { writeZip } from '@weekend/class-grader/write-zip';
import { parseYaml } from '@weekend/cluster/compose/document';
import { root } from '@weekend/system/paths';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { copyRepository } from '@weekend/workshop/testing/repository-copy';
import { expect, test } from 'vitest';
import { startWorkspace } from '../../testing/cluster-workspace.ts';

const read = (...path: string[]): string => readFileSync(join(...path), 'utf8');

/** Returns a ZIP file in which stages 03 and 04 are written, and 05 is a stub. `rules`: a module of stage 03. */
function zip(student: string, rules = `console.log('Rules by ${student}');`): string {
  const files = {
    '03-election/election.ts': `import './rules.ts';\n${read(root, 'solutions/03-election/checkpoints/step-6.ts')}`,
    '03-election/rules.ts': rules,
    '04-log-replication/log-replication.ts': read(root, 'solutions/04-log-replication/main-path.ts'),
    '05-kv-store/kv-store.ts': read(root, 'packages/workshop/stubs/kv-store.ts.txt'),
  };
  const archive = join(temporaryFolder(), `García,${student}.zip`);
  writeFileSync(archive, writeZip(Object.entries(files).map(([name, data]) => ({ name, data }))));
  return archive;
}

test('a cluster runs the written stages, names the hand-in, and says how to make room for the next one', async () => {
  const { basePort, cluster } = await startWorkspace();
  const up = (archive: string) =>
    cluster('up', '1', '--runtime=process', `--base-port=${basePort}`, '--submission', archive);
  const ada = zip('Ada');
  const { code, stdout, stderr } = await up(ada);
  expect(stdout.replaceAll(/\s+/g, ' ')).toContain(`election ${ada} log-replication ${ada} kv-store solutions/`);
  expect([code, stdout + stderr]).toEqual([0, expect.not.stringContaining('hand-ins')]);
  expect((await cluster('logs', 'n1')).stdout).toContain('Rules by Ada');

  expect(await up(zip('Ben'))).toMatchObject({ code: 2, stderr: expect.stringContaining('cluster down') });
  await cluster('stop');
  expect(await up(zip('Ben'))).toMatchObject({ code: 2, stderr: expect.stringContaining('cluster down') });
});

async function startWithFolder() {
  const workspace = await startWorkspace();
  const ada = temporaryFolder();
  const election = join(ada, 'election.ts');
  writeFileSync(election, `import './rules.ts';\n${read(root, 'solutions/03-election/checkpoints/step-6.ts')}`);
  const writeRules = (version: string): void =>
    writeFileSync(join(ada, 'rules.ts'), `console.log('${version} rules');`);
  writeRules('first');
  const readLog = async (): Promise<string> => (await workspace.cluster('logs', 'n1')).stdout;
  async function say(...args: string[]): Promise<string> {
    const { stdout, stderr } = await workspace.cluster(...args);
    return (stdout + stderr).replaceAll(/\s+/g, ' ');
  }
  return {
    ...workspace,
    ada,
    election,
    writeRules,
    readLog,
    say,
    up: ['up', '1', `--base-port=${workspace.basePort}`],
  };
}

const changed = /election.ts has changed, but the nodes run an earlier copy.*cluster down/;

test('a replaced archive counts as other files, and `status` claims no change for an archive or a deleted file', async () => {
  const { ada, cluster, election, say, up } = await startWithFolder();
  const download = join(ada, 'submission.zip');
  const again = [...up, '--trust', `--lineup=reference,election=${download}`];
  cpSync(zip('Ada'), download);
  await cluster(...again);
  expect(await say('status')).not.toContain('has changed');
  await cluster('stop');
  cpSync(zip('Ben'), download);
  expect(await say(...again)).toContain('other options or files');

  await cluster('down', '--yes');
  await cluster(...up, '--trust', `--lineup=reference,election=${election}`);
  rmSync(election);
  expect(await say('status')).not.toContain('has changed');
});

test('a module that a download has renamed is no change, and `start` names a later edit', async () => {
  const { ada, cluster, election, readLog, say, up } = await startWithFolder();
  renameSync(join(ada, 'rules.ts'), join(ada, 'rules-1.ts'));
  expect(await say(...up, '--trust', `--lineup=reference,election=${election}`)).not.toContain('has changed');
  expect(await readLog()).toContain('first rules');

  writeFileSync(election, `${read(election)}// An edit.\n`);
  await cluster('kill', 'n1');
  expect(await say('start', 'n1')).toMatch(changed);
});

test('with --trust, the nodes keep running the submission’s first files, and newer ones need --trust again', async () => {
  const { ada, cluster, readLog, up, writeRules } = await startWithFolder();
  expect(await cluster(...up, '--trust', '--submission', ada)).toMatchObject({ code: 0 });
  writeRules('newer');
  for (const restart of [['start', 'n1'], ['up']]) {
    await cluster('stop');
    expect(await cluster(...restart)).toMatchObject({ code: 0 });
  }
  expect((await readLog()).match(/\w+ rules/g)).toEqual(Array(3).fill('first rules'));

  await cluster('stop');
  const refusal = (text: string) => ({ code: 2, stderr: expect.stringContaining(text) });
  expect(await cluster(...up, '--submission', ada)).toMatchObject(refusal('add --trust'));
  expect(await cluster(...up, '--trust', '--submission', ada)).toMatchObject(refusal('an earlier copy'));
  await cluster('down', '--yes');
  await cluster(...up, '--trust', '--submission', ada);
  expect(await readLog()).toContain('newer rules');
});

test.for(['--lineup=reference,election=', '--protocol='])(
  'with --trust, a restart runs the copy of %sFILE',
  async (flag) => {
    const { cluster, election, readLog, say, up, writeRules } = await startWithFolder();
    const protocol = "import './rules.ts';\nexport const idle = { start: () => ({}), onMessage() {}, onTimer() {} };";
    if (flag === '--protocol=') writeFileSync(election, protocol);
    const again = [...up, flag + election];
    expect((await cluster(...again)).stderr.replaceAll(/\s+/g, ' ')).toContain('files in exercises need no --trust');
    expect(await cluster(...again, '--trust')).toMatchObject({
      code: 0,
      stdout: expect.not.stringContaining('hand-ins'),
    });
    await cluster('stop');
    expect(await cluster(...again)).toMatchObject({ code: 0 });
    expect(await say('status')).not.toContain('has changed');

    writeRules('newer');
    expect(await say('status')).toMatch(changed);
    expect(await say(...again, '--trust')).toMatch(changed);
    await cluster('stop');
    expect(await say(...again, '--trust')).toMatch(changed);
    expect(await say(...again, '--trust', '--base-port=2000')).toContain('it has other options');
    expect(await cluster(...again)).toMatchObject({ code: 2, stderr: expect.stringContaining('--trust') });
    expect(await cluster('start', 'n1')).toMatchObject({ code: 0 });
    expect((await readLog()).match(/\w+ rules/g)).toEqual(Array(3).fill('first rules'));
  },
);

test('with --trust, a sealed cluster gets a copy of stage 11', async () => {
  const { ada, cluster, folder, home, up } = await startWithFolder();
  const file = join(ada, 'secret-sharing.ts');
  cpSync(join(root, 'solutions/11-secret-sharing/secret-sharing.ts'), file);
  expect(await cluster(...up, '--sealed', '--trust', `--lineup=reference,secret-sharing=${file}`)).toMatchObject({
    code: 0,
  });
  const { seal } = JSON.parse(read(home, 'cluster.json'));
  expect(seal.file).toMatch(/^\.weekend\/hand-ins\//);
  expect(read(folder, seal.file)).toBe(read(file));
});

test('a restart runs the edits of a file in exercises', async () => {
  const { ada, cluster, folder, readLog, say, up } = await startWithFolder();
  cpSync(ada, join(folder, 'exercises/own'), { recursive: true });
  await cluster(...up, '--lineup=reference,election=exercises/own/election.ts');
  writeFileSync(join(folder, 'exercises/own/rules.ts'), "console.log('newer rules');");
  expect(await say('status')).toMatch(/To use your changes, run "[^"]*cluster stop"/);
  await cluster('stop');
  expect(await cluster('up')).toMatchObject({ code: 0 });
  expect(await readLog()).toContain('newer rules');
});

test('a stage that cannot run is named, with the --lineup that replaces it', async () => {
  const { basePort, cluster } = await startWorkspace();
  const archive = zip('Ada', "throw new Error('my mistake');");
  const up = ['up', '1', '--runtime=process', `--base-port=${basePort}`, '--submission', archive];
  const { stdout, stderr } = await cluster(...up);
  expect(stdout + stderr).toMatch(/rules.ts:1.*election of \S+Ada.zip.*--lineup election=reference/s);
  await cluster('down', '--yes');
  expect(await cluster(...up, '--lineup', 'election=reference')).toMatchObject({ code: 0 });
});

test('a half-written stage is named with its missing functions, also in a later status', async () => {
  const { basePort, cluster } = await startWorkspace();
  const ada = temporaryFolder();
  const up = () => cluster('up', '1', '--trust', `--base-port=${basePort}`, '--submission', ada);
  const missing = expect.stringMatching(/^The nodes cannot run election of.*onRequestVoteReply/s);
  cpSync(join(root, 'solutions/03-election/checkpoints/step-3.ts'), join(ada, 'election.ts'));
  expect(await up()).toMatchObject({ code: 2, stderr: missing });

  cpSync(join(root, 'solutions/04-log-replication/main-path.ts'), join(ada, 'log-replication.ts'));
  cpSync(join(root, 'packages/workshop/stubs/kv-store.ts.txt'), join(ada, 'kv-store.ts'));
  const started = await up();
  expect(started).toMatchObject({ code: 0, stderr: missing });
  expect(started.stderr).not.toContain('kv-store');
  expect((await cluster('status')).stdout.replaceAll(/\s+/g, ' ')).toContain(
    '(not finished in the submission: 03; chosen: 05',
  );
});

test('the command that `grade` offers for a cluster names the hand-in', async () => {
  const archive = join(temporaryFolder(), 'ada.zip');
  writeFileSync(archive, writeZip([{ name: 'election.ts', data: read(root, 'solutions/03-election/election.ts') }]));
  const { stdout } = await (await startWorkspace()).weekend('grade', 'election', '--submission', archive);
  expect(stdout).toMatch(/cluster up 5 --lineup election=\S+ada.zip/);
});

test('the user’s exercise runs without Docker, also if its folder is a link to another place', async () => {
  const { basePort, cluster, folder } = await startWorkspace();
  const [link, target] = [join(folder, 'exercises/03-election'), temporaryFolder()];
  writeFileSync(join(target, 'election.ts'), read(root, 'solutions/03-election/checkpoints/step-6.ts'));
  rmSync(link, { recursive: true });
  symlinkSync(target, link, 'junction');
  expect(await cluster('up', '1', '--lineup=election=mine', `--base-port=${basePort}`)).toMatchObject({ code: 0 });
});

function createGenerator() {
  const cwd = copyRepository();
  for (const file of ['generate-compose.ts', '.dockerignore']) cpSync(join(root, file), join(cwd, file));
  const generate = (...args: string[]) =>
    spawnSync(process.execPath, ['generate-compose.ts', '3', '--force', '-o', 'out.yml', ...args], {
      cwd,
      encoding: 'utf8',
      // No engine listens here, so the generator cannot know which volumes exist.
      env: { ...process.env, DOCKER_HOST: `unix://${join(cwd, 'docker.sock')}` },
    });
  const readNode = () => (parseYaml(read(cwd, 'out.yml')).contents as { services: { node1: Node } }).services.node1;
  return { cwd, generate, readNode };
}

interface Node {
  image: string;
  build: { args: { HAND_IN: string } };
  environment: { WEEKEND_STAGES: string };
}

const limits = {
  cap_drop: ['ALL'],
  logging: { options: { 'max-size': '10m' } },
  deploy: { resources: { limits: { memory: `${2 ** 30}`, pids: 128 } } },
};

test('each build gets only its own hand-in, without the path of the ZIP file', () => {
  const { cwd, generate, readNode } = createGenerator();
  generate('--submission', zip('Ada'));
  const ada = readNode();
  for (const file of ['out.yml', '.env']) rmSync(join(cwd, file));
  const archive = zip('Ben');
  const { stdout } = generate('--submission', archive);
  expect(stdout.replaceAll('\n', '')).toContain(archive);
  expect(stdout).not.toMatch(/hand-ins|Ada/);
  const ben = readNode();
  expect(ben).toMatchObject(limits);
  expect(ben.image).not.toBe(ada.image);
  const copy = ben.build.args.HAND_IN;
  expect(ben.environment.WEEKEND_STAGES).toContain(`/app/${copy}/04-log-replication/log-replication.ts`);
  expect(read(cwd, copy, '03-election/rules.ts')).toContain('Rules by Ben');

  const old = ['mine', 'other'].map((name) => `exercises/.hand-ins/${name}`);
  for (const file of old.flatMap((each) => [`${each}/origin.txt`, `${each}/03-election/election.ts`])) {
    mkdirSync(dirname(join(cwd, file)), { recursive: true });
    writeFileSync(join(cwd, file), '');
  }
  const listCopies = (...copies: string[]): string[] => {
    const script = `const { contextItems } = await import('@weekend/cluster/docker/context');
      for (const { name } of contextItems(${JSON.stringify(copies)})) console.log(name);`;
    const names = execFileSync(process.execPath, ['--input-type=module', '-e', script], { cwd, encoding: 'utf8' });
    return names.split('\n').filter((name) => name.includes('hand-ins/'));
  };
  const files = ['03-election/election.ts', '03-election/rules.ts', '04-log-replication/log-replication.ts'];
  expect(listCopies(copy)).toEqual(files.map((file) => `${copy}/${file}`));
  expect(listCopies('exercises/.hand-ins/mine')).toEqual(['exercises/.hand-ins/mine/03-election/election.ts']);
  expect(listCopies()).toEqual([]);
  expect(generate()).toMatchObject({ status: 2, stderr: expect.stringContaining('exercises/.hand-ins contains') });
});

test('a stack has the limits too, and its build command names the hand-in', () => {
  const { cwd, generate, readNode } = createGenerator();
  generate('--swarm', `--lineup=election=${zip('Ada')}`);
  expect(readNode()).toMatchObject(limits);
  const [, image, copy = ''] = /docker build -t (\S+) --build-arg HAND_IN=(\S+)/.exec(read(cwd, 'out.yml')) ?? [];
  expect(readNode().image).toContain(image);
  expect(read(cwd, copy, '03-election/rules.ts')).toContain('Rules by Ada');
});

test('the user’s own files get no limits, and the advice to keep a hand-in names the ZIP file', () => {
  const { generate, readNode } = createGenerator();
  generate('--submission', zip('Ada'));
  expect(generate().stdout).toMatch(/--lineup .election=\S+Ada.zip,log-replication=\S+Ada.zip/);
  generate('--lineup=election=mine');
  expect(readNode()).not.toHaveProperty('cap_drop');
});

test.for(['Compose', 'Swarm'])('with %s, a hand-in gets no volumes that may have the keys of other code', (kind) => {
  const { cwd, generate } = createGenerator();
  const ada = temporaryFolder();
  const write = (stage: string): void =>
    cpSync(join(root, 'solutions', stage, 'checkpoints/step-6.ts'), join(ada, `${stage.slice(3)}.ts`));
  const run = (...args: string[]) => generate(...(kind === 'Swarm' ? ['--swarm'] : []), ...args);
  const refusal = { status: 2, stderr: expect.stringContaining('could get the volumes') };
  write('03-election');
  write('04-log-replication');
  expect(run('--submission', ada)).toMatchObject({ status: 0 });
  expect(run('--submission', ada, '--lineup=log-replication=reference')).toMatchObject({ status: 0 });

  const before = read(cwd, 'out.yml');
  expect(run('--submission', zip('Ben'))).toMatchObject(refusal);
  expect(run(`--lineup=election=${zip('Ben')}`)).toMatchObject(refusal);
  expect(run('--submission', zip('Ben'), '-o', 'ben.yml').stderr).toMatch(
    kind === 'Swarm' ? 'could get the volumes' : 'with the cluster of out.yml',
  );
  expect(read(cwd, 'out.yml')).toBe(before);

  expect(run('--lineup=election=mine')).toMatchObject({ status: 0 });
  expect(run('--submission', zip('Ben'))).toMatchObject(refusal);
  mkdirSync(join(cwd, 'ben'));
  expect(run('--submission', zip('Ben'), '-o', 'ben/out.yml')).toMatchObject({ status: 0 });
});

test.for(['Compose', 'Swarm'])('with %s, a download that replaces the earlier one is another hand-in', (kind) => {
  const { generate } = createGenerator();
  const download = join(temporaryFolder(), 'submission.zip');
  const run = () => generate(...(kind === 'Swarm' ? ['--swarm'] : []), '--submission', download);
  cpSync(zip('Ada'), download);
  expect([run().status, run().status]).toEqual([0, 0]);
  cpSync(zip('Ben'), download);
  expect(run()).toMatchObject({ status: 2, stderr: expect.stringMatching(/submission.zip.*another\s+student/s) });
});
