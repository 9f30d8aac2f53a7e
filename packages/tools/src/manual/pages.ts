/** Returns the pages of the manual that are generated. */
import { join } from 'node:path';
import { root } from '@weekend/workshop/paths';
import { commandsPage } from './commands-page.ts';
import { packagesPage } from './packages-page.ts';
import { runSheets } from './run-sheets.ts';

export async function manualPages(): Promise<readonly { file: string; text: string }[]> {
  return [
    { file: join(root, 'docs/COMMANDS.md'), text: await commandsPage() },
    { file: join(root, 'packages/README.md'), text: packagesPage() },
    runSheets('en'),
    runSheets('ja'),
  ];
}
