/** `endings.json`: a list of `NAME`, `skipped-NAME` and `NAME-without-STAGE`. */
import { join } from 'node:path';
import { tryReadJson, writeFileAtomic } from '@weekend/system/files/atomic-file';
import type { ClosedEnding } from '../../student/record.ts';
import { listEndingNames, parseEndings } from '../../student/stored-json.ts';

export const endingsFile = (home: string): string => join(home, 'endings.json');

export function readEndings(home: string): ClosedEnding[] {
  const stored = tryReadJson(endingsFile(home));
  const names = Array.isArray(stored) ? stored.map(String) : [];
  return parseEndings(
    names.map((name) => [name.replace('skipped-', ''), name.startsWith('skipped-') ? 'skip' : 'finish']),
  );
}

export function writeEndings(home: string, endings: readonly ClosedEnding[]): void {
  const names = endings.flatMap((each) => (each.how === 'skip' ? `skipped-${each.name}` : listEndingNames(each)));
  writeFileAtomic(endingsFile(home), `${JSON.stringify([...new Set(names)])}\n`);
}
