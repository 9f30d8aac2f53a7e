/** Starts the installed Chromium, Firefox or WebKit through WebDriver. Playwright can drive only its own builds of the last two. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { Builder, type WebDriver } from 'selenium-webdriver';
import { ServiceBuilder } from 'selenium-webdriver/chrome.js';
import { onTestFinished } from 'vitest';
import { browserPath, chromiumFlags } from '../browser.ts';
import { patience } from '../visit.ts';

/** With a pipe, Chromium ends with its driver. The driver's signal reaches only the script that Debian starts it with. */
const chromiumArguments = ['--headless', '--remote-debugging-pipe', ...chromiumFlags];

/** geckodriver turns off updates and telemetry. Without DNS, no other service of Firefox reaches the network either. */
const firefoxPreferences = { 'network.dns.disabled': true, 'intl.accept_languages': 'en' };

/** WebKitGTK is the engine of Safari. Its test browser has no services that use the network. */
export const engines = [
  {
    name: 'Chromium',
    tag: 'chromedriver',
    driver: 'chromedriver',
    capabilities: {
      browserName: 'chrome',
      'goog:chromeOptions': { binary: browserPath, args: chromiumArguments },
    },
  },
  {
    name: 'Firefox',
    tag: 'firefox',
    driver: 'geckodriver',
    capabilities: { browserName: 'firefox', 'moz:firefoxOptions': { args: ['-headless'], prefs: firefoxPreferences } },
  },
  { name: 'WebKit', tag: 'webkit', driver: 'WebKitWebDriver', capabilities: { browserName: 'MiniBrowser' } },
] as const;

/** Returns a browser without stored data. It ends with the test, and may still write to `folder` while it ends. */
export async function startEngine(
  { name, driver, capabilities }: (typeof engines)[number],
  folder: string,
): Promise<WebDriver> {
  const home = mkdtempSync(join(folder, 'home-'));
  const display = name === 'WebKit' && { DISPLAY: await startDisplay(), WEBKIT_DISABLE_COMPOSITING_MODE: '1' };
  const env = { PATH: process.env.PATH ?? '', HOME: home, TMPDIR: home, LANG: 'C.UTF-8', ...display };
  // All three drivers take the option `--port`, which is all that this class needs.
  const service = new ServiceBuilder(driver).setHostname('127.0.0.1').setEnvironment(env).build();
  onTestFinished(() => service.kill());
  const builder = new Builder().disableEnvironmentOverrides().usingServer(await service.start(patience));
  const browser = await builder.withCapabilities(capabilities).build();
  onTestFinished(() => browser.quit());
  await browser.manage().setTimeouts({ script: patience });
  await browser.manage().window().setRect({ width: 1366, height: 768 });
  return browser;
}

/** WebKitGTK has no headless mode. Returns the name of a virtual display. */
async function startDisplay(): Promise<string> {
  const server = spawn('Xvfb', ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '1400x900x24'], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  onTestFinished(() => void server.kill());
  const [number] = await once(server.stdout, 'data');
  return `:${Number.parseInt(String(number), 10)}`;
}
