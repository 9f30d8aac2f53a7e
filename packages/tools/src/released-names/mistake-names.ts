/** Lists the ids of a release's mistakes, and the names of their values as `ID.VALUE`. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { formerMistakes } from '@weekend/grading/former-mistakes';
import type { Stage } from '@weekend/grading/stages';
import type { Names } from './released-names.ts';

type Catalogue = Stage['texts']['en']['mistakes'];

export async function mistakeNames(root: string): Promise<Names> {
  const load = async (path: string) => {
    const file = join(root, 'packages/grading/src', path);
    return existsSync(file) ? await import(pathToFileURL(file).href) : {};
  };
  const contract: Catalogue | undefined = (await load('texts/contract.en.ts')).contract;
  // In the first release, mistakes had no ids.
  if (!contract) return {};
  const stages: readonly Stage[] = (await load('stages.ts')).stages;
  const former: typeof formerMistakes = (await load('former-mistakes/index.ts')).formerMistakes ?? {};
  const groups = stages.map(({ name, folder, texts }) => {
    const values = valuesOf(texts.en.mistakes, join(root, 'solutions', folder, 'reports.txt'));
    for (const [id, { now, values: restored = {} }] of Object.entries(former[name] ?? {}))
      if (now.every((each) => each in texts.en.mistakes))
        values[id] = [...[id, ...now].flatMap((each) => values[each] ?? []), ...Object.keys(restored)];
    return [`mistakes of ${name}`, namesOf(values)];
  });
  return { ...Object.fromEntries(groups), 'mistakes of all stages': namesOf(valuesOf(contract)) };
}

const namesOf = (values: Names): string[] =>
  Object.entries(values).flatMap(([id, names]) => [id, ...names.map((name) => `${id}.${name}`)]);

/** Returns for each mistake the values that its text reads, and those that the mutants' reports list. */
function valuesOf(catalogue: Catalogue, reports = ''): Record<string, string[]> {
  const lines = [...(existsSync(reports) ? readFileSync(reports, 'utf8') : '').matchAll(/^\S+: (\S+) \((.+?)\)/gm)];
  const reported = (id: string): string[] => lines.flatMap((line) => (line[1] === id ? `${line[2]}`.split(' ') : []));
  return Object.fromEntries(
    Object.entries(catalogue).map(([id, describe]) => [id, [...valuesReadBy(describe), ...reported(id)]]),
  );
}

function valuesReadBy(describe: Catalogue[string]): string[] {
  const names: string[] = [];
  const get = (_values: object, name: string | symbol): unknown => {
    names.push(String(name));
    return [];
  };
  try {
    describe(new Proxy({}, { get }) as never);
  } catch {
    // An empty array does not fit every text. Most texts read all their values first.
  }
  return names;
}
