/** Lists the JSON keys of a release's commands and of its workbench, for a wrong file of stage 03. Changes the files in `root`. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { commandNames, milestone, weekend } from './command-names.ts';
import { keyPaths } from './key-paths.ts';
import type { Names } from './released-names.ts';

const grantsEveryVote = `Object.assign(election, {
  onRequestVote: (state, from, _request, world) => void world.send(from, { kind: 'RequestVoteReply', term: state.currentTerm, voteGranted: true }),
} satisfies Partial<typeof election>);`;

const routes: readonly string[] = [
  'stages',
  'grade/election',
  `story/election.${milestone}.1`,
  'task/election/en',
  'book/en',
  'cluster',
];

export async function jsonKeys(root: string, withSlow: boolean): Promise<Names> {
  const code = `${readFileSync(join(root, 'solutions/03-election/election.ts'), 'utf8')}\n${grantsEveryVote}\n`;
  for (const folder of ['exercises/03-election', 'submissions/anna']) {
    mkdirSync(join(root, folder), { recursive: true });
    writeFileSync(join(root, folder, 'election.ts'), code);
  }
  return { ...(await workbenchKeys(root)), ...(await commandNames(root, withSlow)) };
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
