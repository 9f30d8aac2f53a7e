/** Runs each command of a release with `--json`, and lists its keys, the ids of milestones and the columns of `class.csv`. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findFreePorts } from '@weekend/cluster/ports';
import { keyPaths } from './key-paths.ts';
import type { Names } from './released-names.ts';

export const weekend = 'packages/cli/bin/weekend.js';

/** The milestone that the student's file fails. */
export const milestone = 'one-vote-a-term';

/** The arguments of each command. The last commands change the student's file. `STAGES` and `PORT` are placeholders. */
export const commands: Readonly<Record<string, string>> = {
  grade: 'election --seeds 1',
  status: '',
  replay: `election --seed 1 --milestone ${milestone}`,
  hint: 'election',
  why: 'election',
  quiz: 'election --cards 1 --answers --submission solutions/03-election/election.ts',
  check: 'history.log',
  diff: 'election',
  doctor: '',
  'class grade': 'submissions --no-docker --out results --stage STAGES',
  'cluster up': '1 --lineup election=reference --base-port PORT',
  'cluster status': '',
  'cluster scenario': 'leader-down --nodes 3 --lineup election=reference',
  'cluster simulate': '--seed 1 --lineup reference',
  'gossip members': '',
  'gossip rtt': 'student',
  'bench grade': 'election --runs 1',
  'bench watch': '--saves 1',
  'bench cluster': '--nodes 3 --seconds 1 --fail-overs 1 --no-etcd',
  kit: 'kit-folder',
  'catch-up': 'election',
  reset: 'election',
  'undo --list': '',
  undo: '',
};

/** Matches the commands that take too long for the test. `npm run released-names` compares their keys. */
export const slowCommand = /^(bench|kit|cluster scenario)\b/;

const history = ['invoke', 'ok'].map((type) => `INFO  jepsen.util - 0\t:${type}\t:write\t1\n`).join('');

interface Status {
  stages: { stage: string; milestones: { id: string; formerIds?: string[] }[] }[];
}

export async function commandNames(root: string, withSlow: boolean): Promise<Names> {
  const run = (line: string): string =>
    spawnSync(process.execPath, [weekend, ...line.split(/ +/)], { cwd: root, encoding: 'utf8', maxBuffer: 1e8 }).stdout;
  writeFileSync(join(root, 'history.log'), history);
  const port = await findFreePorts(3, 'list the keys of the commands');
  const memberCommand = `gossip join --lineup reference --listen 127.0.0.1:${port + 2}`;
  const member = spawn(process.execPath, [weekend, ...memberCommand.split(' ')], {
    cwd: root,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const ended = once(member, 'exit');
  await Promise.race([once(member.stdout, 'data'), ended]);
  const names: Record<string, string[]> = {};
  let stages: Status['stages'] = [];
  try {
    for (const [name, args] of Object.entries(commands).filter(([each]) => withSlow || !slowCommand.test(each))) {
      const filled = args.replace('PORT', `${port}`).replace('STAGES', stages.map(({ stage }) => stage).join(' '));
      // A release without the command or one of its flags prints nothing.
      const output: unknown = JSON.parse(run(`${name} ${filled} --json`) || 'null');
      // The run of a quiz card depends on the search. `why` has a run of the same type.
      names[`${name} --json`] = keyPaths(output).filter((path) => !path.startsWith('cards.run.'));
      if (name === 'status') ({ stages } = output as Status);
      if (name === 'cluster status') run('cluster down');
    }
  } catch (error) {
    run('cluster down');
    throw error;
  } finally {
    member.kill();
    await ended;
  }
  for (const { stage, milestones } of stages)
    names[`milestones of ${stage}`] = milestones.flatMap(({ id, formerIds = [] }) => [id, ...formerIds]);
  return { ...names, ...columnNames(readFileSync(join(root, 'results/class.csv'), 'utf8')) };
}

/** Lists each column as `POSITION:NAME`. The columns of a stage's milestones are counted within the stage. */
function columnNames(csv: string): Names {
  const columns = csv.trim().split(/\r?\n/)[0]?.split(',') ?? [];
  const groups = Map.groupBy(columns, (column) => column.match(/^(.+)\//)?.[1]);
  return Object.fromEntries(
    [...groups].map(([stage, list]) => [
      `columns of class.csv${stage ? ` for ${stage}` : ''}`,
      list.map((column, at) => `${at + 1}:${column.replace(/^.+\//, '')}`),
    ]),
  );
}
