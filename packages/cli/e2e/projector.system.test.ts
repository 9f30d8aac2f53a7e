/** Tests what the mentor's page draws for given states of a table. */

import { openBoard } from '@weekend/progress-board/server';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { launch } from '@weekend/workbench/testing/browser';
import { expect, onTestFinished, test } from 'vitest';

/** Returns a node that has 40 committed entries of term 1, and then `count` entries of its own term. */
function seatOf(name: string, role: string, term: number, count: number) {
  const log = [...Array(40).fill(1), ...Array(count).fill(term)];
  const isCut = term === 1;
  const lines = log.map((_, i) => ({ index: i + 1, text: `Ben: ${i % 3 ? 'line' : 'a much longer line'} ${i + 1}` }));
  const ends = { lastIndex: log.length, commitIndex: isCut ? 40 : log.length };
  const view = { role, term, ...ends, lastTerms: log.slice(-8), lines: lines.slice(-6), ownStages: [] };
  return { node: name, publicKey: name, name, isCut, view };
}

async function openPages(language: 'en' | 'ja') {
  const board = await openBoard({ folder: temporaryFolder(), host: '127.0.0.1', port: 0, curriculum: [], language });
  onTestFinished(() => board.close());
  const browser = await launch();
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  page.setDefaultTimeout(120_000);
  async function show(path: string, view: unknown): Promise<void> {
    const body = `data: ${JSON.stringify(view)}\n\n`;
    await page.route('**/events', (route) => route.fulfill({ contentType: 'text/event-stream', body }));
    await page.goto(`http://127.0.0.1:${board.port}${path}?key=${board.mentorKey}`);
  }
  return { page, show };
}

test.for(['en', 'ja'] as const)(
  'a split table with a waiting student (%s)',
  { tags: ['browser'] },
  async (language) => {
    const { page, show } = await openPages(language);

    /** Returns the logs of the old and the new leader, as `index@term`, with `✓` for a committed entry. */
    async function drawLogs(oldCount: number, newCount: number) {
      const seats = [
        seatOf('Ada', 'leader', 1, oldCount),
        seatOf('Ben', 'leader', 2, newCount),
        seatOf('Cleo', 'follower', 2, newCount),
      ];
      await show('/tables', [{ table: 1, seats, leader: 'Ben', waiting: ['Dan'], missing: 0 }]);
      await page.locator('.seat').first().waitFor();
      return page.locator('.log').evaluateAll((logs) =>
        logs.slice(0, 2).map((log) =>
          [...log.children]
            .map((place) => {
              const text = [...place.children].map((part) => part.textContent).join('@');
              return `${place.matches('.after-gap') ? '… ' : ''}${text}${place.querySelector('.committed') ? '✓' : ''}`;
            })
            .join(' '),
        ),
      );
    }

    expect(await drawLogs(1, 2)).toEqual(['38@1✓ 39@1✓ 40@1✓ 41@1 42', '38@1✓ 39@1✓ 40@1✓ 41@2✓ 42@2✓']);
    expect(await drawLogs(1, 8)).toEqual(['41@1 … 45 46 47 48', '41@2✓ … 45@2✓ 46@2✓ 47@2✓ 48@2✓']);
    expect(await drawLogs(2, 9)).toEqual(['41@1 42@1 … 47 48 49', '41@?✓ 42@2✓ … 47@2✓ 48@2✓ 49@2✓']);
    expect((await page.locator('.seat svg').first().boundingBox())?.height).toBeGreaterThan(80);
    expect(await page.locator('[data-role=leader] .name').allTextContents()).toEqual(['Ben']);

    const seats = [seatOf('Ada', 'leader', 1, 1), { node: 'Ben', name: 'Ben' }, seatOf('Cleo', 'candidate', 3, 0)];
    await show('/tables', [{ table: 1, seats, waiting: [], missing: 1 }]);
    expect(await page.locator('.seat').first().getAttribute('data-role')).toBe('oldLeader');
  },
);

test.for(['en', 'ja'] as const)(
  'the join command stays on the screen (%s)',
  { tags: ['browser'] },
  async (language) => {
    const { page, show } = await openPages(language);
    const waiting = { table: 1, seats: [], waiting: ['Ada'], missing: 2 };
    const started = { table: 1, seats: [seatOf('Ada', 'leader', 2, 1)], leader: 'Ada', waiting: [], missing: 0 };
    const twelve = Array.from({ length: 12 }, (_, i) => ({ ...started, table: i + 1 }));
    for (const tables of [[], [waiting], [started], twelve]) {
      await show('/tables', tables);
      await expect.poll(() => page.locator('.table').count(), { timeout: 60_000 }).toBe(tables.length);
      await page.getByText(language === 'en' ? 'form one cluster' : '1 つのクラスター').waitFor();
      const box = await page.getByText('npx weekend cluster join').boundingBox();
      expect(Number(box?.y) + Number(box?.height)).toBeLessThan(720);
    }
  },
);
