/** Part of `npm run picture`: takes the pictures of the board for the mentor's guide. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { languages, setLanguage } from '@weekend/messages/language';
import { curriculum } from '@weekend/progress-board/commands/curriculum';
import { openBoard } from '@weekend/progress-board/server';
import { root } from '@weekend/system/paths';
import { launch } from '@weekend/workbench/testing/browser';
import { fillBoard, saturday } from './sample-class.ts';

const browser = await launch();
const folders = mkdtempSync(join(tmpdir(), 'board-picture-'));
try {
  for (const language of languages) {
    setLanguage(language);
    const folder = join(folders, language);
    const board = await openBoard({
      folder,
      host: '127.0.0.1',
      port: 0,
      curriculum: curriculum(),
      language,
      now: () => 0,
    });
    await fillBoard(board, curriculum(), saturday);
    const page = await browser.newPage({ viewport: { width: 1180, height: 576 } });
    await page.goto(`http://127.0.0.1:${board.port}/?key=${board.mentorKey}`);
    await page.locator('main').waitFor();
    const clip = { x: 0, y: 0, width: 1180, height: 442 };
    await page.screenshot({ path: join(root, 'docs/mentor', language, 'board.png'), clip });
    await board.close();
  }
} finally {
  await browser.close();
  rmSync(folders, { recursive: true });
}
