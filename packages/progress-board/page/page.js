// What the pages of the board share: the texts, the requests of the buttons, and the data that the server sends.

// The address contains the mentor's key, and the page is often on a projector. A cookie keeps the key for a reload.
history.replaceState(null, '', location.pathname + location.hash);

const texts = await (await fetch('/texts.json')).json();
export const t = (key, values) => texts[key].replaceAll(/\{(\w+)\}/g, (_, name) => values[name]);

document.documentElement.lang = t('language');
for (const each of document.querySelectorAll('[data-text]')) each.textContent = t(each.dataset.text);
document.title = `${document.querySelector('h1').textContent} · Raft Weekend`;

export const state = document.getElementById('state');

/** Calls `onView` with each view that the server sends. */
export function follow(path, onView) {
  const events = new EventSource(path);
  events.onmessage = ({ data }) => {
    document.body.classList.remove('disconnected');
    onView(JSON.parse(data));
  };
  events.onerror = () => {
    document.body.classList.add('disconnected');
    state.textContent = t('disconnected');
  };
}

export async function post(path, body) {
  const response = await fetch(path, { method: 'POST', body: JSON.stringify(body) }).catch(() => undefined);
  if (!response?.ok) alert(t('requestFailed'));
}

/** Creates an element. Inserts names as text, never as markup, because students choose them. */
export function element(tag, text, className = '') {
  const made = document.createElement(tag);
  made.textContent = text;
  made.className = className;
  return made;
}

/** Draws one copy of a template per item. Keeps the element of each key, so that a button does not disappear during a click. */
export function drawAll(parent, template, items, drawItem, keyOf = (_, i) => `${i}`) {
  const keys = items.map(keyOf);
  const old = new Map([...parent.children].map((child) => [child.dataset.key, child]));
  for (const [key, child] of old) if (!keys.includes(key)) child.remove();
  for (const [i, key] of keys.entries()) {
    const child = old.get(key) ?? document.getElementById(template).content.firstElementChild.cloneNode(true);
    if (!old.has(key)) child.dataset.key = key;
    if (parent.children[i] !== child) parent.insertBefore(child, parent.children[i] ?? null);
    drawItem(child, items[i]);
  }
}

export function setText(parent, selector, text) {
  const found = parent.querySelector(selector);
  if (found.textContent !== text) found.textContent = text;
  return found;
}
