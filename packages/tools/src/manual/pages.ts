/** Returns the pages of the manual and the book, with their generated parts. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pages } from '@weekend/book/pages';
import { root } from '@weekend/system/paths';
import { formatCommands } from './commands-page.ts';
import { withGeneratedPart } from './generated-part.ts';
import { withNavigation } from './navigation.ts';
import { packagesPage } from './packages-page.ts';
import { withStepTables } from './run-sheets.ts';

export async function manualPages(): Promise<readonly { file: string; text: string }[]> {
  const commands = join(root, 'docs/COMMANDS.md');
  return [
    { file: commands, text: withGeneratedPart(readFileSync(commands, 'utf8'), 'commands', await formatCommands()) },
    { file: join(root, 'packages/README.md'), text: packagesPage() },
    ...pages().map((page) => {
      const file = join(root, 'docs', page.source);
      return { file, text: withNavigation(withStepTables(readFileSync(file, 'utf8'), page.language), page) };
    }),
  ];
}
