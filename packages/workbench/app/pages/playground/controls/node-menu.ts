/** The actions of a node, shared by buttons and keys. */
import type { NodeView } from '../../../../run/index.ts';
import { shortcutKey } from '../../../shortcut-key.ts';
import { act, scene, select } from '../model.ts';

export const toggleCrash = ({ address, condition }: NodeView): void =>
  void act({ kind: condition === 'down' ? 'restart' : 'crash', node: address });
export const togglePause = ({ address, condition }: NodeView): void =>
  void act({ kind: condition === 'paused' ? 'resume' : 'pause', node: address });
export const fireElection = ({ address }: NodeView): void =>
  void act({ kind: 'fire', node: address, timer: 'election' });

/** The keys for the selected node. The help dialog lists them. */
export const nodeKeys: Record<string, (node: NodeView) => void> = { k: toggleCrash, p: togglePause, e: fireElection };

/** Handles the keys of a node: arrow keys select the next node, letters run an action. */
export function nodeMenu(event: KeyboardEvent, place: number, count: number): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
  if (step !== undefined) {
    event.preventDefault();
    event.stopPropagation();
    focusNode((place + step + count) % count);
    return;
  }
  const action = nodeKeys[shortcutKey(event)];
  const node = scene.peek()?.view.nodes[place];
  if (!action || !node) return;
  event.preventDefault();
  event.stopPropagation();
  action(node);
}

export function focusNode(place: number): void {
  void select(`n${place + 1}`);
  document.querySelector<HTMLElement>(`[data-node="n${place + 1}"]`)?.focus();
}
