/** Lists the JSON keys of a release's commands and of its workbench, for a wrong file of stage 03. Changes the files in `root`. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Names } from './released-names.ts';

const weekend = 'packages/cli/bin/weekend.js';
const milestone = 'one-vote-a-term';

const grantsEveryVote = `Object.assign(election, {
  onRequestVote: (state, from, _request, world) => void world.send(from, { kind: 'RequestVoteReply', term: state.currentTerm, voteGranted: true }),
} satisfies Partial<typeof election>);`;

/** In this order, because the last ones change the student's file. */
const commands: Readonly<Record<string, readonly string[]>> = {
  grade: ['election', '--seeds', '1'],
  status: [],
  replay: ['election', '--seed', '1', '--milestone', milestone],
  hint: ['election'],
  why: ['election'],
  diff: ['election'],
  doctor: [],
  'class grade': ['submissions', '--stage', 'election', '--out', 'results'],
  'catch-up': ['election'],
  reset: ['election'],
  undo: [],
};

const routes: readonly string[] = [
  'stages',
  'grade/election',
  `story/election.${milestone}.1`,
  'task/election/en',
  'book/en',
  'cluster',
];

interface Status {
  stages: { stage: string; milestones: { id: string; formerIds?: string[] }[] }[];
}

export async function jsonKeys(root: string): Promise<Names> {
  const code = `${readFileSync(join(root, 'solutions/03-election/election.ts'), 'utf8')}\n${grantsEveryVote}\n`;
  for (const folder of ['exercises/03-election', 'submissions/anna']) {
    mkdirSync(join(root, folder), { recursive: true });
    writeFileSync(join(root, folder, 'election.ts'), code);
  }
  const workbench = await workbenchKeys(root);
  const outputs = new Map(
    Object.entries(commands).map(([name, args]) => [name, runJson(root, [...name.split(' '), ...args])]),
  );
  const milestones = (outputs.get('status') as Status).stages.map(({ stage, milestones }) => [
    `milestones of ${stage}`,
    milestones.flatMap(({ id, formerIds = [] }) => [id, ...formerIds]),
  ]);
  const keys = [...outputs].map(([name, output]) => [`${name} --json`, keyPaths(output)]);
  return { ...workbench, ...Object.fromEntries([...milestones, ...keys]) };
}

/** Returns undefined if the release does not have the command or its flag. */
function runJson(root: string, args: readonly string[]): unknown {
  const { stdout } = spawnSync(process.execPath, [weekend, ...args, '--json'], {
    cwd: root,
    encoding: 'utf8',
    maxBuffer: 1e8,
  });
  return stdout ? JSON.parse(stdout) : undefined;
}

async function workbenchKeys(root: string): Promise<Names> {
  const server = spawn(process.execPath, [weekend, 'workbench', '--plain'], {
    cwd: root,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(server, 'exit');
  try {
    const link = await findLink(createInterface(server.stdout));
    const [cookie = ''] = (await fetch(link, { redirect: 'manual' })).headers.getSetCookie();
    const request = (path: string, method = 'GET'): Promise<Response> =>
      fetch(new URL(`/api/${path}`, link), {
        method,
        headers: { cookie: cookie.replace(/;.*/, ''), origin: link.origin },
      });
    const events = await request('events');
    await request('grade/election', 'POST');
    await waitForGrade(events);
    const names: Record<string, string[]> = {};
    for (const path of routes) {
      const response = await request(path);
      if (response.ok) names[`/api/${path.split('/')[0]}`] = keyPaths(await response.json());
    }
    return names;
  } finally {
    server.kill();
    await ended;
  }
}

async function findLink(lines: AsyncIterable<string>): Promise<URL> {
  for await (const line of lines) if (line.includes('?token=')) return new URL(line.trim());
  throw new Error('Cannot list the keys of the workbench: it ended before it printed its link');
}

async function waitForGrade({ body }: Response): Promise<void> {
  let text = '';
  for await (const chunk of body?.pipeThrough(new TextDecoderStream()) ?? []) {
    text += chunk;
    if (/"kind":"(graded|could-not)"/.test(text)) return;
  }
}

/** The content of these fields depends on the run. */
const variableFields: readonly string[] = [
  'values',
  'state',
  'setUp',
  'before',
  'after',
  'saved',
  'changes',
  'message',
];

/** `doctor` has `mend` only if a program is missing, and a line has `ranIn` only if it belongs to one event. */
const optionalKeys: readonly string[] = ['mend', 'ranIn'];

function keyPaths(value: unknown): string[] {
  if (Array.isArray(value)) return [...new Set(value.flatMap(keyPaths))];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value)
    .filter(([key]) => !optionalKeys.includes(key))
    .flatMap(([key, inner]) => [
      key,
      ...(variableFields.includes(key) ? [] : keyPaths(inner).map((path) => `${key}.${path}`)),
    ]);
}
