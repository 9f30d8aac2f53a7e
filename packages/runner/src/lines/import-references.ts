/** Loads the correct solutions of a stage in Node.js. */
import { pathToFileURL } from 'node:url';
import type { Handlers } from '@weekend/grading/stages';
import { checkpointFiles, findStage, referenceFile } from '@weekend/workshop/stages';

/** Returns the module of the last checkpoint, whose design is that of the steps, and then that of the reference solution. */
export function importReferences(name: string): Promise<Handlers[]> {
  const stage = findStage(name, name);
  const files = [...checkpointFiles(stage).slice(-1), referenceFile(stage)];
  return Promise.all(files.map((file) => import(pathToFileURL(file).href)));
}
