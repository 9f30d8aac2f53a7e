/** Draws all generated figures into docs/figures. Two runs write identical files. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { coordinates } from '@solutions/10-coordinates/variants/calculates-like-serf.ts';
import { placeRegions } from '@weekend/lessons/place-regions';
import { languages } from '../languages.ts';
import { docs } from '../paths.ts';
import { amdahl } from './amdahl.ts';
import { candidates } from './candidates.ts';
import type { Figure } from './chart.ts';
import { drawCloudMap } from './cloud-map.ts';
import { failOver } from './fail-over.ts';
import { fiveNodes } from './five-nodes.ts';
import { logs } from './logs.ts';
import { puzzleRuns } from './puzzle-runs.ts';
import { roles } from './roles.ts';
import { shares } from './shares.ts';
import { sparrow } from './sparrow.ts';
import { splitVotes } from './split-votes.ts';

const allFigures: readonly Figure[] = [
  amdahl,
  candidates,
  { name: 'cloud-map', draw: (language) => drawCloudMap(placeRegions(coordinates), language) },
  failOver,
  fiveNodes,
  logs,
  ...puzzleRuns,
  roles,
  shares,
  sparrow,
  splitVotes,
];

export interface Drawing {
  file: string;
  svg: string;
}

export const drawings = (): Drawing[] =>
  languages.flatMap((language) =>
    allFigures.map(({ name, draw }) => ({ file: join(docs, 'figures', language, `${name}.svg`), svg: draw(language) })),
  );

export async function drawFigures(): Promise<void> {
  const figures = drawings();
  for (const { file, svg } of figures) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, svg);
  }
  console.log(`${figures.length} figures are in docs/figures.`);
}
