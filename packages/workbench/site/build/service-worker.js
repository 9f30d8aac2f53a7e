/**
 * Stores the whole site for offline use. The build adds `files` and `version`. A new version starts when all tabs of the old one
 * are closed, so that an open page always finds its own scripts. It also starts when the student accepts it in `new-version.tsx`.
 */
const prefix = `raft-weekend ${self.registration.scope} `;
const cacheName = prefix + version;

self.addEventListener('install', (event) => {
  const requests = [new Request('./', { cache: 'reload' }), ...files];
  event.waitUntil(caches.open(cacheName).then((cache) => cache.addAll(requests)));
});

self.addEventListener('message', () => self.skipWaiting());

self.addEventListener('activate', (event) => event.waitUntil(replaceOldVersions()));

self.addEventListener('fetch', (event) => {
  const stored = caches.match(event.request.url.replace(/\/index\.html\b/, '/'), {
    cacheName,
    ignoreSearch: true,
    ignoreVary: true,
  });
  event.respondWith(stored.then((response) => response ?? fetch(event.request)));
});

async function replaceOldVersions() {
  for (const name of await caches.keys()) if (name.startsWith(prefix) && name !== cacheName) await caches.delete(name);
  await self.clients.claim();
}
