/** The entry point of the static site: the pages of the workbench, with a backend that runs in the browser. */
import { connectBackend } from './backend/connect.ts';
import { watchVersions } from './new-version.tsx';

connectBackend();
void import('../app/main.tsx').then(() => document.getElementById('not-started')?.remove());

/** The time for which the first screen has the network to itself, in milliseconds. */
const firstScreenMs = 2000;

// Without HTTPS, or with forbidden storage, there is no service worker. The site then needs its host.
setTimeout(
  () =>
    navigator.serviceWorker
      ?.register('./service-worker.js')
      .then(watchVersions)
      .catch(() => {}),
  firstScreenMs,
);
