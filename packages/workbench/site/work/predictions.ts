/** Stores the student's first choice for each question of the tasks. */
import type { Predictions } from '@weekend/workshop/workspace/predictions';
import { store, stored } from './storage.ts';

const folder = 'predictions/';

export function savePrediction(key: string, choice: string): void {
  if (!readPredictions()[key]) store({ [folder + key]: choice });
}

export function readPredictions(): Predictions {
  const entries = Object.entries(stored.peek()).filter(([path]) => path.startsWith(folder));
  return Object.fromEntries(entries.map(([path, choice]) => [path.slice(folder.length), Number(choice) || 0]));
}
