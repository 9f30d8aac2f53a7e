/** Records the film of the first page as an animated PNG. The page's clock stands still, so a slow computer loses no frame. */
import type { Browser, Page } from 'playwright-core';
import png from 'upng-js';
import { patience } from './visit.ts';

/** The time between two frames, and the time for which the last one stays, in milliseconds. */
const [frameMs, endMs] = [75, 4000];

const colourCount = 128;

export async function recordFilm(browser: Browser, link: string): Promise<Uint8Array> {
  const page = await browser.newPage({ viewport: { width: 900, height: 800 }, locale: 'en' });
  page.setDefaultTimeout(patience);
  await page.clock.install();
  await page.goto(link);
  await page.addStyleTag({
    content:
      '.film-controls button, .welcome .cluster-picture button { visibility: hidden; } .welcome { border-radius: 0; }',
  });
  const scrubber = page.getByRole('slider');
  await scrubber.waitFor();
  await page.clock.pauseAt(Date.now() + patience);
  // The page draws itself in a timer.
  const press = (key: string): Promise<void> => scrubber.press(key).then(() => page.clock.runFor(1));
  // The film may be playing its first beat, where Home alone would not stop it.
  await press('End');
  await press('Home');
  const shots = [{ image: await shoot(page), ms: 1500 }];
  await press('Space');
  await scrubber.blur();
  let before = '';
  while (await page.locator('.film-controls [aria-label=Pause]').count()) {
    const now = await advanceAnimations(page);
    const last = shots.at(-1);
    if (last && now === before) last.ms += frameMs;
    else shots.push({ image: await shoot(page), ms: frameMs });
    before = now;
    await page.clock.runFor(frameMs);
  }
  await page.evaluate(() => document.getAnimations().map((each) => each.finish()));
  const end = await shoot(page);
  await page.close();
  // A viewer without animation shows the first frame, so the loop begins with the result.
  const frames = [{ image: end, ms: endMs }, ...shots];
  const pixels = frames.flatMap(({ image }) => png.toRGBA8(image));
  return new Uint8Array(
    png.encode(
      pixels,
      end.width,
      end.height,
      colourCount,
      frames.map(({ ms }) => ms),
    ),
  );
}

async function shoot(page: Page): Promise<png.Image> {
  const clip = await page.locator('.welcome').boundingBox();
  return png.decode(new Uint8Array(await page.screenshot(clip ? { clip } : {})).buffer);
}

/** Moves each CSS animation by one frame. Returns a text that changes whenever the picture does. */
const advanceAnimations = (page: Page): Promise<string> =>
  page.evaluate((ms) => {
    const times = document.getAnimations().map((animation) => {
      const time = animation.playState === 'running' ? 0 : Number(animation.currentTime) + ms;
      animation.pause();
      animation.currentTime = Math.min(time, Number(animation.effect?.getComputedTiming().endTime));
      return animation.currentTime;
    });
    return `${times} ${document.querySelector('.welcome')?.innerHTML}`;
  }, frameMs);
