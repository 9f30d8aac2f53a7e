/**
 * Keeps a protocol from starting on the data of another one. Two Rafts can both save `currentTerm` and `log`, in different forms.
 * A node of `cluster up --protocol` writes the path of its file into the file PROTOCOL. The key-value store writes no such file.
 */
import { existsSync } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describeSystemError, StartError } from '../start-error.ts';
import { ignoreMissingFile, readDataFormat } from './data-format.ts';
import { replaceSmallFile } from './small-file.ts';

const storeName = 'the key-value store of stages 03 to 05';

/**
 * Throws a `StartError` if another protocol has written the folder. Call it before LevelDB opens the folder, which changes its files.
 * `protocolFile`: the user's protocol, or undefined for the key-value store.
 */
export async function checkDataProtocol(folder: string, protocolFile: string | undefined): Promise<void> {
  const file = join(folder, 'PROTOCOL');
  const name = protocolFile === undefined ? storeName : shortenPath(protocolFile);
  const refuseFileError = (error: unknown): never => {
    throw new StartError(`Cannot open the data folder ${folder}: ${describeSystemError(error)}`);
  };

  const writer = await findWriter(folder, file).catch(refuseFileError);
  if (writer !== undefined && writer !== name)
    throw new StartError(
      `Cannot use the data folder ${folder}: it has the data of ${writer}, and this node runs ${name}. Run the code that wrote the data, or delete the data. With Docker Compose, "docker compose down -v" deletes it.`,
    );

  if (writer !== undefined || protocolFile === undefined) return;
  await mkdir(folder, { recursive: true }).catch(refuseFileError);
  await replaceSmallFile(file, `${name}\n`).catch(refuseFileError);
}

/** Returns undefined for a new folder, and for a folder that a user's protocol wrote in release 0.27.0 or earlier. */
async function findWriter(folder: string, file: string): Promise<string | undefined> {
  const recorded = await readFile(file, 'utf8').catch(ignoreMissingFile);
  if (recorded) return recorded.trim();
  // Only the store creates the folder `snapshot`, which it has since format 3. No other protocol ran before format 5.
  const isEarlyFormat = existsSync(join(folder, 'CURRENT')) && Number((await readDataFormat(folder)) ?? 1) < 5;
  return isEarlyFormat || existsSync(join(folder, 'snapshot')) ? storeName : undefined;
}

/** Returns the path from the repository's root, so that the data still opens after the repository has moved. */
const shortenPath = (file: string): string =>
  file.replaceAll('\\', '/').replace(/^.*\/(?=(exercises|solutions|\.weekend)\/)/, '');
