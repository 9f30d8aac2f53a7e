/** Keeps the run, the selected node and the speed of this tab, for a reload and for the link in the top bar. */
import { withStorage } from '../../preferences.ts';
import { ownLineup, runsOnly, scene, selected, speed } from './model.ts';

const key = 'weekend-playground';

interface Visit {
  run: string;
  node: string;
  speed: number;
}

/** Restores the selected node and the speed. Returns the run to open: that of the address, or else the last one. */
export function restoreVisit(address: URLSearchParams): URLSearchParams {
  const last: Visit | null = withStorage(() => JSON.parse(sessionStorage.getItem(key) ?? 'null'));
  if (!last) return address;
  selected.value = last.node;
  speed.value = last.speed;
  return address.size > 0 ? address : new URLSearchParams(last.run);
}

export function saveVisit(): void {
  if (!scene.value) return;
  const run = new URLSearchParams(scene.value.query);
  // Without `who`, the run also uses the stages that the student begins before they return.
  if (runsOnly(ownLineup('kv-store'))) run.delete('who');
  const visit: Visit = { run: String(run), node: selected.value, speed: speed.value };
  withStorage(() => sessionStorage.setItem(key, JSON.stringify(visit)));
}
