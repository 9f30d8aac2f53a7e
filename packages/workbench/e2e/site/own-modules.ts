/** Checks the warnings for a student whose code is in an imported module. */
import { expect } from 'vitest';
import { correct, file, storeWork, type, type Visitor } from './student.ts';

export async function checkModuleWarnings(visitor: Visitor): Promise<void> {
  const { page, server } = visitor;
  await storeWork(visitor, {
    [file.replace('election.ts', 'begun.ts')]:
      `import { notWritten } from '@weekend/protocol';\n${correct.replace('if (wasLeader)', "if (term) notWritten('onNewerTerm – save');\n$&")}`,
    [file.replace('election.ts', 'shared.ts')]:
      `let lastSeen = 0;\n${correct.replace('state.currentTerm = term', 'lastSeen = term')}`,
  });
  await page.goto(`${server.url}#/grade/election`);

  for (const [module, warning] of [
    ['begun.ts', 'has your code'],
    ['shared.ts', 'top-level variable'],
  ] as const) {
    await type(page, `export * from './${module}';`);
    await page.keyboard.press('ControlOrMeta+s');
    expect(await page.locator('.warnings', { hasText: module }).textContent()).toContain(warning);
  }
}
