/** Loads a reference solution for an experiment. */
import { pathToFileURL } from 'node:url';
import { t } from '@weekend/messages/t';
import { findStage, referenceFile } from '@weekend/workshop/stages';

export const importReference = (name: string): Promise<object> =>
  import(pathToFileURL(referenceFile(findStage(name, t('do-try')))).href);
