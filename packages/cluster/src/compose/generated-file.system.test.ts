/** Tests which settings the generator reads from an earlier file. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { beforeEach, expect, test } from 'vitest';
import { readVariable } from './env-file.ts';
import { generate } from './generate.ts';
import { parseGeneratedFile } from './generated-file.ts';

let folder: string;
const at = (name: string) => join(folder, name);
const output = () => `--output=${at('docker-compose.yml')}`;

beforeEach(() => {
  folder = temporaryFolder();
});

test('a comment is no setting', async () => {
  const file = at('docker-compose.yml');
  await generate(['3', output()]);
  const first = readFileSync(file, 'utf8');
  const comments = ['WEEKEND_PEERS: node1=10.77.0.2:7000', 'WEEKEND_VOTERS: node1', 'Project: other', '- 9000:8080'];
  writeFileSync(file, `${comments.map((line) => `# ${line}\n`).join('')}${first}`);
  expect((await generate(['3', '--force', output()])).join()).not.toMatch(/volume|earlier|voters/);
  expect(readFileSync(file, 'utf8')).toBe(first);
});

test('keeps a file with a syntax error, whose voters are unknown', async () => {
  writeFileSync(at('docker-compose.yml'), 'services: [');
  await expect(generate(['3', '--force', output()])).rejects.toThrow(/not valid YAML \(.* line 1, column \d+\)/);
  expect(readFileSync(at('docker-compose.yml'), 'utf8')).toBe('services: [');
  await generate(['3', '-o', at('other.yml')]);
});

test('a file of 0.22.0 keeps its project, voters, subnet and timeout factor, also without its environment file', async () => {
  const stored = readFileSync(new URL('../../testing/compose-0.22.0.yml', import.meta.url), 'utf8');
  writeFileSync(at('docker-compose.yml'), stored.replace('"FOLDER"', JSON.stringify(folder)));
  await generate(['3', '--force', output()]);
  const kept = { project: 'raft-weekend-0123abcd', voters: ['node1'], subnet: '10.78.0.0/24', timeoutFactor: 7 };
  expect(parseGeneratedFile(readFileSync(at('docker-compose.yml'), 'utf8'))).toMatchObject({ ...kept, folder });
  expect(readVariable(at('.env'), 'COMPOSE_PROJECT_NAME')).toBe(kept.project);
});
