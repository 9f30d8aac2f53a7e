// Checks whether there is a browser for the tests of the workbench. Turbo uses the answer to decide whether it can reuse a
// result.
import { existsSync } from 'node:fs';

// The usual paths of an installed browser. This list must be the same as in packages/workbench/e2e/browser.ts.
const places = [
  process.env.CHROME,
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
];

export const hasBrowser = () => places.some((place) => place !== undefined && existsSync(place));
