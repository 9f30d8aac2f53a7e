/** Collects the solutions for the playground. */
import { readFileSync } from 'node:fs';
import { root } from '@weekend/system/paths';
import { stages } from '@weekend/workshop/stages';
import { dirname, join } from 'pathe';
import { compile } from '../../app/build/editor-data.ts';
import type { CompiledFile } from '../../app/editor/data.ts';
import { stageNames } from '../../run/index.ts';
import { StageCodeLoader } from '../../server/code/stage-code.ts';
import type { SiteData } from '../data.ts';

export function collectSolutions(): SiteData['solutions'] {
  const modules = new StageCodeLoader(root, stages)
    .modules()
    .filter(({ who, stage }) =>
      who === 'mutant' ? stageNames.some((name) => name === stage) : who !== 'mine' && who !== 'variant',
    )
    .map(({ url: _, ...module }) => module);
  const files: Record<string, CompiledFile> = {};
  const paths = new Set(modules.map(({ file }) => file));
  for (const path of paths) {
    files[path] = compile(path, readFileSync(join(root, path), 'utf8'));
    for (const { specifier } of files[path].imports)
      if (specifier.startsWith('.')) paths.add(join(dirname(path), specifier));
  }
  return { modules, files };
}
