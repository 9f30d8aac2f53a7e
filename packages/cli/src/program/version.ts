/** The version of the release. It is defined by `create-raft-weekend`, which writes it into a student's folder. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { hasSealedFiles } from '@weekend/sealed/file';
import { root } from '@weekend/system/paths';

const manifest = join(root, hasSealedFiles ? 'package.json' : 'packages/create/package.json');

export const version: string = JSON.parse(readFileSync(manifest, 'utf8')).version;
