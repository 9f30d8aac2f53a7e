/** Opens the workbench in a browser, without showing its link to the other users of the computer. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { t } from '@weekend/messages/t';
import { writeFileAtomic } from '@weekend/system/files/atomic-file';
import { startProgram } from '@weekend/system/programs';
import { print } from '@weekend/system/terminal/output';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';

/** A remote or sandboxed browser can fail without an exit code, so this function always says what to do then. */
export function openBrowser(link: string): void {
  print(`  ${t('workbench-opening')}`);
  const reportFailure = (): void => print(`  ${t('workbench-no-browser')}`);
  try {
    const [program, ...args] = commandToOpen(link);
    startProgram(program, args, { stdio: 'ignore', detached: true, windowsHide: false })
      .on('error', reportFailure)
      .on('exit', (code) => code && reportFailure())
      .unref();
  } catch {
    reportFailure();
  }
}

function commandToOpen(link: string): [string, ...string[]] {
  // Windows hides the arguments of a process from other users, but ignores a file's mode. `explorer` cannot open a query.
  if (process.platform === 'win32') return ['rundll32', 'url.dll,FileProtocolHandler', link];
  // WSL and a codespace belong to one user, whose browser runs on another system and cannot open their files.
  const isPersonalVm = Boolean(process.env.WSL_DISTRO_NAME || process.env.CODESPACES);
  return [process.platform === 'darwin' ? 'open' : 'xdg-open', isPersonalVm ? link : writeRedirect(link)];
}

/** Returns the address of a page that leads to the link. All users can read the process list, but only the owner this page. */
function writeRedirect(link: string): string {
  const file = join(workspacePaths.home, `open-${new URL(link).port}.html`);
  writeFileAtomic(
    file,
    `<!doctype html><meta http-equiv="refresh" content="0;url=${link}"><a href="${link}">Raft Weekend</a>\n`,
  );
  process.once('exit', () => rmSync(file, { force: true }));
  return pathToFileURL(file).href;
}
