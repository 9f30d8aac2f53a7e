/** Handles the playground's keys. Ignores them in text fields and in controls that use the same keys. */

import { shortcutKey } from '../../../shortcut-key.ts';
import { back, length, play, scene, seek, selected, speed, step, toImportantEvent } from '../model.ts';
import { speeds } from '../words.ts';
import { helpOpen } from './help.tsx';
import { focusNode, nodeKeys } from './node-menu.ts';

const keyActions: Record<string, () => void> = {
  ' ': () => play(),
  ArrowRight: () => void step(),
  ArrowLeft: () => void back(),
  n: () => void toImportantEvent(),
  Home: () => void seek(0),
  End: () => void seek(length.peek()),
  '+': () => faster(1),
  '-': () => faster(-1),
  '?': () => {
    helpOpen.value = true;
  },
};

/** Returns a function that stops listening. */
export function listenToKeys(): () => void {
  document.addEventListener('keydown', onKey);
  document.addEventListener('mousedown', keepFocus);
  return () => {
    document.removeEventListener('keydown', onKey);
    document.removeEventListener('mousedown', keepFocus);
  };
}

/**
 * Removes the focus from a clicked button. After a click on "crash", the space bar should play the run and not click the
 * button again.
 */
function keepFocus(event: MouseEvent): void {
  const button = event.target instanceof Element && event.target.closest('.playground :is(button:not(.node), summary)');
  if (!button) return;
  event.preventDefault();
  if (document.activeElement instanceof HTMLElement) document.activeElement.blur();
}

function onKey(event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey || isTaken(event)) return;
  const key = shortcutKey(event);
  const action = keyActions[key] ?? ofNode(key);
  if (!action) return;
  event.preventDefault();
  action();
}

function ofNode(key: string): (() => void) | undefined {
  const nodes = scene.peek()?.view.nodes ?? [];
  if (/^[1-9]$/.test(key)) return nodes[Number(key) - 1] ? () => focusNode(Number(key) - 1) : undefined;
  const node = nodes.find(({ address }) => address === selected.peek());
  const action = nodeKeys[key];
  return node && action ? () => action(node) : undefined;
}

function isTaken({ target, key }: KeyboardEvent): boolean {
  if (!(target instanceof Element) || document.querySelector('dialog[open]')) return target instanceof Element;
  if (target.matches('select, textarea, input:not([type=range], [type=checkbox])')) return true;
  if (target.matches('button:not(.node), summary, a, input[type=checkbox]') && (key === ' ' || key === 'Enter'))
    return true;
  const scrolls = target.matches('[tabindex="0"]:not(.node)') && /^(Arrow|Home|End)/.test(key);
  return scrolls || (target.matches('input[type=range]') && /^(Arrow|Home|End)/.test(key));
}

function faster(by: number): void {
  const now = speeds.indexOf(speed.peek() as (typeof speeds)[number]);
  speed.value = speeds[Math.min(speeds.length - 1, Math.max(0, now + by))] ?? 1;
}
