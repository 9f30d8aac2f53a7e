// Links the workshop's packages into node_modules. A kit has no links itself, because USB sticks and archives lose them.
import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = dirname(dirname(fileURLToPath(import.meta.url)));

for (const home of ['packages', 'exercises'])
  for (const folder of readdirSync(join(root, home))) {
    const manifest = join(root, home, folder, 'package.json');
    if (!existsSync(manifest)) continue;
    const link = join(root, 'node_modules', JSON.parse(readFileSync(manifest, 'utf8')).name);
    if (existsSync(link) && realpathSync(link) === join(root, home, folder)) continue;
    mkdirSync(dirname(link), { recursive: true });
    rmSync(link, { recursive: true, force: true });
    symlinkSync(join(root, home, folder), link, 'junction');
  }
