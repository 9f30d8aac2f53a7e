/** Runs the experiments of a stage in a worker, so that an endless loop can be stopped without blocking the page. */
import '../set-immediate.ts';
import * as gossip from '@weekend/gossip';
import * as protocol from '@weekend/protocol';
import { experiments, type PictureName, type PictureRequest, type PictureResult } from './experiments.ts';

// The student's module uses these packages instead of loading a second copy.
Object.assign(globalThis, {
  [Symbol.for('weekend')]: { '@weekend/gossip': gossip, '@weekend/protocol': protocol },
});

addEventListener('message', async ({ data: { stage, url, names } }: MessageEvent<PictureRequest>) => {
  for (const name of names) {
    try {
      send(name, { kind: 'drawn', data: await experiments[name](await loadStage(stage, url)) });
    } catch (error) {
      send(
        name,
        error instanceof protocol.NotWritten ? { kind: 'not-written' } : { kind: 'failed', message: String(error) },
      );
    }
  }
});

const loadStage = async (stage: string, url: string): Promise<never> =>
  (await import(/* @vite-ignore */ url))[protocol.stageExportName(stage)] as never;

const send = (name: PictureName, result: PictureResult): void => postMessage({ [name]: result });
