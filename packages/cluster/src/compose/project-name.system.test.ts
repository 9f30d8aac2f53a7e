/** Tests the Compose project of a copied folder. */
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { readVariable } from './env-file.ts';
import { generate } from './generate.ts';

test('warns in a copy of the folder, until the copy has its own project', async () => {
  const folder = temporaryFolder();
  const at = (name: string): string => join(folder, name);
  const warnsIn = async (name: string): Promise<boolean> => {
    const lines = await generate(['3', '--force', `--output=${at(`${name}/docker-compose.yml`)}`]);
    return lines.some((line) => line.includes('deletes the data of the original'));
  };
  const projectOf = (name: string) => readVariable(at(`${name}/.env`), 'COMPOSE_PROJECT_NAME');
  mkdirSync(at('original'));
  expect([await warnsIn('original'), await warnsIn('original')]).toEqual([false, false]);

  cpSync(at('original'), at('copy'), { recursive: true });
  expect(await warnsIn('copy')).toBe(true);
  rmSync(at('copy/.env'));
  expect(await warnsIn('copy')).toBe(true);
  // The folder could also have been renamed, so it must keep its data.
  expect(projectOf('copy')).toBe(projectOf('original'));

  for (const name of ['.env', 'docker-compose.yml']) rmSync(at(`copy/${name}`));
  expect(await warnsIn('copy')).toBe(false);
  expect(projectOf('copy')).not.toBe(projectOf('original'));

  writeFileSync(at('copy/.env'), 'COMPOSE_PROJECT_NAME=mine');
  expect(await warnsIn('copy')).toBe(false);
});
