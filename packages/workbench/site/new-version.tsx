/** Offers to load a republished site, after the service worker has stored all of its files. */
import { type Signal, signal } from '@preact/signals';
import { type FunctionComponent, render } from 'preact';
import { texts } from './texts.ts';
import { hasUnsaved } from './work/storage.ts';
import './new-version.css';

const offered: Signal<ServiceWorker | undefined> = signal(undefined);

export function watchVersions(registration: ServiceWorkerRegistration): void {
  render(<Offer />, document.body.appendChild(document.createElement('div')));
  watchWorker(registration.waiting);
  watchWorker(registration.installing);
  registration.addEventListener('updatefound', () => watchWorker(registration.installing));
  // The browser looks for a new version when a page loads, but a student keeps one page open for hours. Offline, the check fails.
  for (const name of ['focus', 'hashchange']) addEventListener(name, () => registration.update().catch(() => {}));
}

function watchWorker(worker: ServiceWorker | null): void {
  // A page without a controller has come from the host, and not from an older version.
  if (!worker || !navigator.serviceWorker.controller) return;
  worker.onstatechange = (): void => {
    if (worker.state === 'installed') offered.value = worker;
    // Each tab reloads, because the new worker has deleted the scripts of the old version.
    if (worker.state === 'activated') location.reload();
  };
  if (worker.state === 'installed') offered.value = worker;
}

/** The offer waits while a reload would lose work. */
const Offer: FunctionComponent = () =>
  offered.value && !hasUnsaved.value ? (
    <p class="notice new-version" role="status">
      {texts.value.newVersion}
      <button type="button" onClick={() => offered.value?.postMessage('activate')}>
        {texts.value.loadVersion}
      </button>
      <button type="button" class="link" onClick={() => (offered.value = undefined)}>
        {texts.value.later}
      </button>
    </p>
  ) : null;
