/** Returns the pages of docs/ that are generated completely or partly. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '@weekend/workshop/paths';
import { commandsPage } from './commands-page.ts';
import { withImportTable } from './import-table.ts';

export async function manualPages(): Promise<readonly { file: string; text: string }[]> {
  const architecture = join(root, 'docs/ARCHITECTURE.md');
  return [
    { file: join(root, 'docs/COMMANDS.md'), text: await commandsPage() },
    { file: architecture, text: withImportTable(readFileSync(architecture, 'utf8')) },
  ];
}
