/** Starts each command once as a process, so that the first tier finds a mistake in the code that connects a command's parts. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findFreePorts } from '@weekend/cluster/ports';
import { copyRepository } from '@weekend/workshop/testing/repository-copy';
import { expect, onTestFinished, test } from 'vitest';
import { listCommandNames } from '../testing/command-names.ts';
import { firstTierFiles } from './test-run/first-tier.ts';

/**
 * A command, its exit code, and a part of its output. A command that `continues` runs until the walk ends.
 * `PORT` is a free port, `NAME` an unused name, and `INVITATION` what the board has printed.
 */
type Row = readonly [line: string, code: number | 'continues', output: RegExp];

const wrong = '--submission solutions/03-election/mutants/majority/counts-refusals.ts';
const inClass = 'class --stage coordinates --no-docker';

const walks: Record<string, readonly Row[]> = {
  'a student': [
    ['doctor', 0, /Node/],
    ['status', 0, /✔ 03 .*100 of 100 points.*Next: 04/s],
    ['watch election', 'continues', /\d (points|steps)/],
  ],
  'a student with a mistake': [
    ['hint election majority', 0, /another hint/],
    [`grade election --milestone majority ${wrong}`, 1, /✘/],
    [`replay election --milestone majority ${wrong}`, 1, /✘/],
    [`why election ${wrong}`, 1, /Two leaders/],
    [`diff election --against reference ${wrong}`, 1, /^\+ /m],
    ['quiz election --cards 1 --answers --submission solutions/03-election/election.ts', 0, /Card 1/],
    ['try membership --submission solutions/08-membership/membership.ts', 0, /✔/],
    ['unlock election --yes', 0, /election/],
    ['catch-up election', 0, /reference/],
    ['reset election', 0, /election\.ts/],
    ['undo', 0, /election/],
    ['update', 2, /Git/],
  ],
  'the tools': [
    ['check history.json', 0, /linearizable/],
    ['secret split history.json --lineup reference', 0, /shares/],
    ['secret combine shares/share-1.txt shares/share-2.txt shares/share-3.txt --lineup reference', 0, /"invoke"/],
    ['bench grade coordinates --runs 1', 0, /coordinates/],
    ['bench watch --stage coordinates --saves 1', 0, /\d ms/],
    ['bench cluster --nodes 1 --seconds 1 --fail-overs 0 --no-etcd', 0, /\d ms/],
  ],
  'a mentor': [
    [`class grade ${inClass}`, 0, /ada +100/],
    [`class interview ${inClass}`, 0, /\.html/],
    ['class board --port PORT', 'continues', /weekend join \S+/],
    ['join INVITATION --name Ada', 0, /Ada/],
    ['cluster join 0', 2, /table/i],
    ['leave', 0, /board/],
  ],
  'a cluster': [
    ['cluster up 3 --lineup reference --timeout-factor 2 --base-port PORT', 0, /leader/],
    ['cluster status', 0, /leader/],
    ['cluster logs n1', 0, /n1 /],
    ['cluster backup keys.backup', 0, /keys\.backup/],
    ['cluster restore keys.backup', 2, /no compose file/],
    ['cluster unseal', 2, /sealed/],
    ['cluster partition n1', 2, /network/],
    ['cluster heal', 2, /network/],
    ['cluster add', 0, /n4 is a member/],
    ['cluster remove n4', 0, /n4 is no longer a member/],
    ['cluster replace n2', 0, /n2/],
    ['cluster pause n3', 0, /n3 is paused/],
    ['cluster resume n3', 0, /n3 continues/],
    ['cluster kill n3', 0, /n3 was killed/],
    ['cluster start n3', 0, /n3 is running again/],
    ['cluster stop', 0, /its data is kept/],
    ['cluster down --yes', 0, /its data deleted/],
    ['cluster scenario steady --nodes 3 --lineup reference --timeout-factor 2', 0, /is linearizable/],
    ['cluster simulate --lineup reference --seeds 1', 0, /✔/],
  ],
  'a gossip member': [
    ['gossip join --listen 127.0.0.1:PORT --name NAME --lineup reference', 'continues', /gossip leave/],
    ['gossip members --name NAME', 0, /alive/],
    ['gossip event deploy --name NAME', 0, /deploy/],
    ['gossip rtt NAME --name NAME', 0, /ms/],
    ['gossip leave --name NAME', 0, /left/],
    ['gossip scenario join --lineup reference --base-port PORT', 0, /✔/],
  ],
};

/** These commands take long, and another file of the first tier starts them. */
const startedElsewhere: Record<string, string> = {
  workbench: 'packages/tools/e2e/one-tab.system.test.ts',
  site: 'packages/workbench/e2e/site/first-page.system.test.ts',
  kit: 'packages/tools/src/keep-files.system.test.ts',
  'class gradescope': 'packages/tools/src/keep-files.system.test.ts',
};

test('each command has a row, or a file in the first tier', async () => {
  const rowLines = Object.values(walks).flatMap((rows) => rows.map(([line]) => line));
  const lines = [...rowLines, ...Object.keys(startedElsewhere)].map((line) => `weekend ${line} `);
  const names = await listCommandNames();
  expect(names.filter((name) => !lines.some((line) => line.startsWith(`${name} `)))).toEqual([]);
  expect(firstTierFiles).toEqual(expect.arrayContaining(Object.values(startedElsewhere)));
});

test.for(Object.entries(walks))('the commands of %s work', async ([, rows]) => {
  const folder = createFolder();
  const values = { PORT: `${await findFreePorts(10)}`, NAME: `ada-${process.pid}`, INVITATION: '' };
  if (rows.some(([line]) => line.startsWith('cluster up')))
    onTestFinished(async () => void (await start(folder, 'cluster down --yes').exited));

  for (const [line, code, expected] of rows) {
    const filled = line.replaceAll(/PORT|NAME|INVITATION/g, (name) => values[name as keyof typeof values]);
    const { child, exited, readOutput } = start(folder, filled);
    if (code === 'continues') {
      onTestFinished(async () => void (await Promise.all([child.kill(), exited])));
      await expect.poll(readOutput).toMatch(expected);
    } else {
      child.stdin.end();
      const [actualCode] = await exited;
      expect.soft([actualCode, readOutput()], line).toEqual([code, expect.stringMatching(expected)]);
    }
    values.INVITATION ||= /weekend join (\S+)/.exec(readOutput())?.[1] ?? '';
  }
});

function createFolder(): string {
  const folder = copyRepository();
  cpSync(join(folder, 'solutions/03-election/election.ts'), join(folder, 'exercises/03-election/election.ts'));
  cpSync(join(folder, 'solutions/10-coordinates/coordinates.ts'), join(folder, 'class/ada/coordinates.ts'));
  const history = ['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'write', value: 1 }));
  writeFileSync(join(folder, 'history.json'), JSON.stringify(history));
  return folder;
}

/** Replaces the clock of the commands whose duration or exit code depends on it. */
const clocks: Record<string, string> = {
  // Each reading adds 1 ms. With the real clock, the shortest run measures for 24 s.
  'bench cluster': 'let n=0,now=performance.now.bind(performance);performance.now=()=>now()+n++',
  // The command exits with 1 if a result takes more than a second.
  'bench watch': 'performance.now=()=>0',
};

function start(cwd: string, line: string) {
  // This address has no Docker engine, so no command finds the containers of another test.
  const env = { ...process.env, WEEKEND_LANG: 'en', NO_COLOR: '1', DOCKER_HOST: `unix://${join(cwd, 'docker.sock')}` };
  const clock = clocks[line.split(' ', 2).join(' ')];
  const flags = clock ? ['--import', `data:text/javascript,${clock}`] : [];
  const child = spawn(process.execPath, [...flags, 'packages/cli/bin/weekend.js', ...line.split(' ')], { cwd, env });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text) => (output += text));
  return { child, exited: once(child, 'close'), readOutput: (): string => output };
}
