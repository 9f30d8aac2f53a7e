/** Imports the correct files of a stage in the child process. In a student's folder, the loader decrypts them. */
import { pathToFileURL } from 'node:url';
import { findStage, referenceFile } from '@weekend/workshop/stages';

export const importReference = (stage: string): Promise<object> =>
  import(pathToFileURL(referenceFile(findStage(stage, stage))).href);
