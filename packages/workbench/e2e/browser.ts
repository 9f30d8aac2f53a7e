/** Starts the installed browser. */
import { findChromium } from '@weekend/system/chromium';
import { type Browser, chromium } from 'playwright-core';

/** The path of the installed browser, or undefined if there is none. */
export const browserPath = findChromium();

/** Containers and CI machines have no graphics card, and often no user namespaces. */
const flags = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-software-rasterizer',
  '--disable-background-networking',
  '--disable-dev-shm-usage',
];

/** Chromium loads the popups of its address bar in each window, even in a headless one. That takes about a second. */
const addressBarFeatures = ['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'WebUIOmniboxFullPopup', 'AimEnabled'];

/** Playwright disables these features too, but Chromium reads only the last `--disable-features`. */
const playwrightFeatures = [
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsUpgrades',
  'HttpsFirstBalancedModeAutoEnable',
  'LensOverlay',
  'MediaRouter',
  'PaintHolding',
  'ThirdPartyStoragePartitioning',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'OptimizationHints',
  'NetworkTimeServiceQuerying',
  'PreconnectToSearch',
];

const disableFeatures = `--disable-features=${[...addressBarFeatures, ...playwrightFeatures].join()}`;

export const chromiumFlags: readonly string[] = [...flags, disableFeatures];

/** `more`: additional flags. */
export const launch = (executablePath = browserPath ?? '', more: readonly string[] = []): Promise<Browser> =>
  chromium.launch({ executablePath, args: [...chromiumFlags, ...more] });
