/** Starts the installed browser. */
import { findChromium } from '@weekend/book/chromium';
import { type Browser, chromium } from 'playwright-core';

/** The path of the installed browser, or undefined if there is none. */
export const browserPath = findChromium();

/** Containers and CI machines have no graphics card, and often no user namespaces. */
const flags = ['--no-sandbox', '--disable-gpu', '--disable-background-networking', '--disable-dev-shm-usage'];

/** `more`: additional flags. */
export const launch = (executablePath = browserPath ?? '', more: readonly string[] = []): Promise<Browser> =>
  chromium.launch({ executablePath, args: [...flags, ...more] });
