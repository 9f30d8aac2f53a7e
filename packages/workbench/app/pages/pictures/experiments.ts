/** The small experiments that the pictures show. Each one runs the code of a stage and returns plain data. */
import { placeRegions } from '@weekend/book/cloud-map';
import { recordDisk } from './disk/experiment.ts';
import { recordCrash, recordPause } from './gossip/experiments.ts';
import { recordShares } from './polynomial/experiment.ts';
import { drawCandidates, drawCellPicture, drawSparrow } from './scheduling/experiments.ts';

export const experiments = {
  disk: recordDisk,
  crash: recordCrash,
  pause: recordPause,
  spread: recordCrash,
  map: placeRegions,
  polynomial: recordShares,
  cell: drawCellPicture,
  candidates: drawCandidates,
  sparrow: drawSparrow,
} satisfies Record<string, (stage: never) => unknown>;

export type PictureName = keyof typeof experiments;

export type PictureData<Name extends PictureName> = Awaited<ReturnType<(typeof experiments)[Name]>>;

export interface PictureRequest {
  stage: string;
  /** The address of the stage's module. */
  url: string;
  names: readonly PictureName[];
}

export type PictureResult =
  | { kind: 'drawn'; data: unknown }
  | { kind: 'failed'; message: string }
  | { kind: 'not-written' | 'timed-out' };
