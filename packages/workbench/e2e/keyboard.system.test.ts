/** Tests all pages without a mouse. Every control must be reachable with Tab and react to its key. */
import { fileURLToPath } from 'node:url';
import type { Page } from 'playwright-core';
import { expect, test } from 'vitest';
import { pagesOf } from '../server/dist.ts';
import { openBench } from './repository.ts';
import { story } from './story.ts';
import { patience, visit } from './visit.ts';
import { openWhole } from './whole-repository.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const longTimeout = { timeout: 300_000, tags: ['browser'] };
const waiting = { timeout: patience };
const eventually = <Seen>(look: () => Seen) => expect.poll(look, waiting);

/** Presses Tab until an element with this name has the focus. */
async function tabTo(page: Page, name: RegExp): Promise<void> {
  const seen: string[] = [];
  for (let presses = 0; presses < 150; presses++) {
    await page.keyboard.press('Tab');
    const now = await page.evaluate(() => {
      const { activeElement: element } = document;
      if (!element || element === document.body) return '';
      const label = element instanceof HTMLInputElement ? (element.labels?.[0]?.textContent ?? '') : '';
      return (element.getAttribute('aria-label') ?? (label || element.textContent || '')).trim();
    });
    if (name.test(now)) return;
    seen.push(now.slice(0, 30));
  }
  throw new Error(`Tab does not lead to ${name}; it leads to ${seen.join(' | ')}`);
}

async function press(page: Page, name: RegExp): Promise<void> {
  await page.getByRole('button', { name, disabled: false }).or(page.getByRole('link', { name })).first().waitFor();
  await tabTo(page, name);
  await page.keyboard.press('Enter');
}

test(
  'the playground: a leader is elected, killed and replaced; then a branch, a cut link, a broken stub and a failed run',
  longTimeout,
  async (context) => {
    const bench = await openBench(await pagesOf(root, () => {}), { story: async () => story() });
    context.onTestFinished(() => bench.close());
    const { page, origin, complaints } = await visit(context, bench.link);
    const key = (name: string) => page.keyboard.press(name);
    const leader = () => page.locator('.node.leader:not(.down)');
    const clock = () => page.locator('.time-now').textContent();
    // Runs one step, and waits for the page before the next key.
    const oneStep = async (name: string) => {
      const before = await clock();
      await key(name);
      await eventually(clock).not.toBe(before);
    };
    await page.goto(`${origin}/#/playground?nodes=3&seed=7&net=quick&who=rrr`);
    await page.locator('.node').first().waitFor();

    // Runs the cluster step by step until it has a leader.
    while ((await leader().count()) === 0) await oneStep('n');
    const first = (await leader().getAttribute('data-node')) ?? '';
    await key(first.slice(1));
    await key('k');
    await page.locator(`.node.down[data-node=${first}]`).waitFor();
    await key('+');
    await key('+');
    await key(' ');
    await eventually(() => leader().count()).toBe(1);
    await key(' ');
    await page.getByRole('button', { name: 'Play', exact: true }).waitFor();

    // Goes to the start, then forward to the crash, and steps back with the arrow key until no node is stopped.
    await page.evaluate(() => (document.activeElement as HTMLElement).blur());
    await key('Home');
    await eventually(clock).toContain('event 0 of');
    while ((await page.locator('.node.down').count()) === 0) await oneStep('n');
    while ((await page.locator('.node.down').count()) > 0) await oneStep('ArrowLeft');
    expect(await leader().getAttribute('data-node')).toBe(first);

    await key(first.slice(1));
    await press(page, new RegExp(`^Cut the link from ${first} to n\\d$`));
    await page.locator('.branch[aria-pressed=true]:nth-of-type(2)').waitFor();
    await press(page, /^Branch 1, /);
    await page.locator('.node.down').waitFor();

    await press(page, /^Share$/);
    await page.getByRole('dialog').waitFor();
    await key('Escape');
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    // Closing a dialog returns the focus to the button that opened it.
    expect(await page.locator(':focus').textContent()).toBe('Share');

    await page.goto(`${origin}/#/playground?nodes=3&seed=1&net=quick&who=m--&do=f1-0!0~f2-0!0_1&at=255s`);
    await page.locator('.node-panel', { hasText: 'your code' }).waitFor();
    bench.save('election', (reference) =>
      reference.replace(
        /onRequestVote\(state, from, (\w+), world\) \{/,
        '$& if ($1.term === state.currentTerm) state.votedFor = null;',
      ),
    );
    await page.getByRole('alert').filter({ hasText: 'Election Safety (§5.2) is broken' }).waitFor();
    await press(page, /^One event back$/);
    await page.getByRole('alert').waitFor({ state: 'detached' });

    await page.goto(`${origin}/#/playground?story=election.one-vote-a-term.1`);
    await page.getByText('This step breaks the rule.').waitFor();
    await eventually(() => page.locator('.node.leader').count()).toBe(1);
    await press(page, /^One event forward$/);
    await eventually(() => page.locator('.node.leader').count()).toBe(2);
    expect(complaints).toEqual([]);
  },
);

test(
  'grades and a real cluster: hints, start, killing a node after a confirmation, and stop',
  longTimeout,
  async (context) => {
    const whole = await openWhole();
    context.onTestFinished(async () => void (await whole.stop()));
    const { page, complaints } = await visit(context, whole.link);
    await page.locator('.node').first().waitFor(waiting);

    await press(page, /^Stages$/);
    await press(page, /^Grade now$/);
    await page.getByRole('heading', { name: /^Next: / }).waitFor(waiting);
    // With reduced motion, nothing moves, not even progress indicators.
    expect(
      await page.evaluate(() => document.getAnimations().filter(({ playState }) => playState === 'running').length),
    ).toBe(0);

    await page.evaluate(() => window.scrollTo(0, 0));
    await press(page, /^Cluster$/);
    await page.locator('.start-form').waitFor(waiting);
    await tabTo(page, /^your code$/);
    await page.keyboard.press('ArrowRight');
    await press(page, /^Start the cluster$/);
    const leader = page.locator('.member.is-leader').first();
    await leader.waitFor(waiting);
    const first = await leader.getByRole('heading').textContent();
    await press(page, new RegExp(`^Kill ${first}$`));
    await page.getByRole('dialog', { name: `Kill ${first}?` }).waitFor();
    await press(page, new RegExp(`^Kill ${first}$`));
    await eventually(() => leader.getByRole('heading').textContent()).not.toBe(first);
    await press(page, new RegExp(`^Start ${first}$`));
    await press(page, /^End the cluster$/);
    await press(page, /^End it$/);
    await page.locator('.start-form').waitFor(waiting);
    expect(complaints).toEqual([]);
  },
);
