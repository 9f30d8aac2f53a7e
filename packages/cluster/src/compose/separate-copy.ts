/**
 * Gives a copied folder its own Compose project, because `docker compose down -v` there would delete the volumes of the original.
 * A renamed folder keeps its project. The environment file and the compose file record the folder for which they were written.
 */
import { join } from 'node:path';
import { t } from '@weekend/messages/t';
import { findEngine } from '@weekend/system/docker/engine';
import { UserError } from '@weekend/system/errors';
import { replaceFile, tryRead } from '@weekend/system/files/atomic-file';
import { canAsk, confirm, printWarning } from '@weekend/system/terminal/output';
import { parseDocument, visit } from 'yaml';
import { identifyFolder } from '../attach/compose-folder.ts';
import { folderLabel, projectLabel } from '../attach/compose-nodes.ts';
import { keyVariable } from '../config/node-settings.ts';
import { dockerNameOf, image, newDockerName } from '../container.ts';
import { envName } from './compose-file.ts';
import { escapeDollars, layout } from './document.ts';
import { formatFolderLine, readFolderLine, readVariable, writeLines } from './env-file.ts';
import { settingsKey } from './generated-file.ts';
import { chooseProject, type EarlierFile, listGeneratedFiles, projectNames, projectVariable } from './project-name.ts';

/** `output`: a compose file with an unusual name. Throws a `UserError` if only the user knows the answer, and there is no terminal. */
export async function separateCopy(folder: string, output?: string): Promise<void> {
  const env = join(folder, envName);
  const files = listGeneratedFiles(folder, output);
  const [earlier] = files;
  const hasKey = keyOf(folder) !== undefined;
  if (process.env[projectVariable] || (!hasKey && !earlier)) return;
  const recorded = hasKey ? readFolderLine(env) : earlier?.folder;
  if (recorded === folder) return;

  const { name } = chooseProject(folder, earlier);
  const isCopy = typeof recorded === 'string' ? isCopyOf(recorded, folder, name) : await isUnrecordedCopy(folder, name);
  const project = isCopy ? newDockerName() : undefined;
  for (const file of files) if (project || file.folder) moveFile(file, folder, project);
  // This write comes last, so that the next run repeats an interrupted one.
  writeLines(env, [...(project ? [`${projectVariable}=${project}`] : []), formatFolderLine(folder)]);
  if (project) printWarning(t('compose-copy-separated', { project }));
}

const keyOf = (folder: string): string | undefined => readVariable(join(folder, envName), keyVariable);

/** A new clone at the old path of a renamed folder has another key. A copy can have left out the file with the key. */
function isCopyOf(original: string, folder: string, project: string): boolean {
  const isOtherFolder = identifyFolder(original) !== identifyFolder(folder);
  const hasSameKey = keyOf(original) !== undefined && [undefined, keyOf(original)].includes(keyOf(folder));
  return isOtherFolder && hasSameKey && projectNames(original).includes(project);
}

/** Decides for files that record no folder. Their generated project name is the hash of the folder in which they were written. */
async function isUnrecordedCopy(folder: string, project: string): Promise<boolean> {
  if (project === dockerNameOf(folder)) return false;
  const others = (await listWorkingFolders(project)).filter((each) => identifyFolder(each) !== identifyFolder(folder));
  if (others.length > 0) return others.some((original) => isCopyOf(original, folder, project));
  if (!/^raft-weekend-[0-9a-f]{8}$/.test(project)) return false;
  if (!canAsk()) throw new UserError(t('compose-copy-unknown', { project }));
  // The default answer cannot make this folder delete the volumes of another one.
  return !(await confirm(t('compose-ask-moved', { project })));
}

/** Returns the folders in which Compose has created the project's containers. */
async function listWorkingFolders(project: string): Promise<string[]> {
  const filters = { label: [`${projectLabel}=${project}`] };
  const containers = await (await findEngine())?.listContainers({ all: true, filters });
  return (containers ?? []).flatMap(({ Labels }) => Labels[folderLabel] ?? []);
}

/** Records the new folder in a compose file. A copy also gets its own project and its own image. */
function moveFile(file: EarlierFile, folder: string, ownProject: string | undefined): void {
  const ownImage = file.image?.replace(/^raft-weekend-[0-9a-f]{8}(?=:|$)/, image);
  // The comments of 0.22.0 would name the original's project.
  const document = parseDocument(tryRead(file.path).replaceAll(/^# (Project|Folder): .*\r?\n/gm, ''));
  visit(document, {
    Scalar(_, scalar) {
      if (ownProject && ownImage && scalar.value === file.image) scalar.value = ownImage;
    },
  });
  document.setIn([settingsKey, 'project'], ownProject ?? file.project);
  document.setIn([settingsKey, 'folder'], escapeDollars(folder));
  replaceFile(file.path, document.toString(layout));
}
