// Installs the packages if they are missing or outdated.
import './node-version.js';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { nodeAlong } from './node-along.js';
import { isOffline, npmInstall } from './npm.js';
import { isKit, isStudentFolder, modules, packageFolders, root } from './places.js';
import { pnpm } from './pnpm.js';
import { readsJapanese } from './reads-japanese.js';

const stamp = join(modules, '.raft-weekend');

/** Returns a hash that changes when an installation would have a different result. */
const fingerprint = () => {
  const hash = createHash('sha256').update(`${process.platform} ${process.arch}`);
  const manifests = packageFolders().map((folder) => join(folder, 'package.json'));
  const lockfiles = ['pnpm-lock.yaml', 'pnpm-workspace.yaml', 'package-lock.json'];
  for (const file of ['package.json', ...lockfiles, ...manifests].filter((each) => existsSync(join(root, each)))) {
    hash.update(file).update(readFileSync(join(root, file)));
  }
  return hash.digest('hex');
};

/**
 * Returns whether the packages and a suitable version of Node are installed. If the student's own Node was new enough
 * during the installation, no separate Node was installed. If the student later switches to an older version, the
 * installation is therefore incomplete.
 */
const isSetUp = () => nodeAlong() && existsSync(stamp) && readFileSync(stamp, 'utf8') === fingerprint();

const say = (english, japanese) => console.error(readsJapanese ? japanese : english);

const fail = (english, japanese) => {
  console.error(readsJapanese ? japanese : english);
  process.exit(2);
};

const installWithNpm = async () => {
  const { code, printed } = await npmInstall();
  if (code === 0) return;
  if (isOffline(printed))
    fail(
      'Cannot install the packages: npm cannot reach its registry. Connect to the internet and run `npm start` again, or ask your mentor for the kit, which needs no network.',
      'パッケージをインストールできません：npm がレジストリに接続できません。インターネットに接続してもう一度 `npm start` を実行するか、ネットワークなしで動くキットをメンターからもらってください。',
    );
  console.error(printed.trimEnd());
  fail(
    `Cannot install the packages: npm failed with exit code ${code}. Its messages above name the cause.`,
    `パッケージをインストールできません：npm が終了コード ${code} で失敗しました。原因は上の npm のメッセージにあります。`,
  );
};

const installWithPnpm = async () => {
  const code = await pnpm(['install', isStudentFolder ? '--no-frozen-lockfile' : '--frozen-lockfile']);
  if (code !== 0)
    fail(
      `Cannot install the packages: pnpm failed with exit code ${code}. Its messages above name the cause.`,
      `パッケージをインストールできません：pnpm が終了コード ${code} で失敗しました。原因は上の pnpm のメッセージにあります。`,
    );
};

/** Ends the program with a message if the packages cannot be installed. */
export const setup = async () => {
  // A kit contains its packages, and only needs links to them.
  if (isKit) return void (await import(pathToFileURL(join(root, 'kit/links.js')).href));
  if (isSetUp()) return;
  say(
    'Installing the packages. This takes up to a minute, and only the first time.',
    'パッケージをインストールしています。初回だけ、1 分ほどかかります。',
  );
  const usesPnpm = !isStudentFolder || process.env.npm_config_user_agent?.startsWith('pnpm/');
  await (usesPnpm ? installWithPnpm() : installWithNpm());
  writeFileSync(stamp, fingerprint());
};
