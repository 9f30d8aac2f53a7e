/** `npm run compare-browser`: checks that solutions get the same verdicts in Node.js and in Chromium. */
import { existsSync, globSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { findMutants } from '@weekend/grading/mutants';
import { displayPath } from '@weekend/workshop/paths';
import { findStages, referenceFile } from '@weekend/workshop/stages';
import { launch } from '../browser.ts';
import { gradeInBoth } from './compare.ts';
import { serveFolder } from './file-server.ts';

/** The files that are compared besides the reference: one mutant per stage, one per milestone, or all mutants and variants. */
const samples: Record<string, (solution: string) => string[]> = {
  stage: (solution) =>
    findMutants(solution)
      .slice(0, 1)
      .map(({ file }) => file),
  milestone: (solution) => [...new Map(findMutants(solution).map(({ milestone, file }) => [milestone, file])).values()],
  all: (solution) =>
    globSync(['mutants/*/*.ts', 'variants/*.ts'], { cwd: solution }).map((path) => join(solution, path)),
};

const [folder = '', sampleName = '', ...names] = process.argv.slice(2);
const sample = samples[sampleName];
if (!sample || !existsSync(join(folder, 'index.html'))) {
  process.stderr.write('Usage: npm run compare-browser -- SITE_FOLDER stage|milestone|all [STAGE...]\n');
  process.exit(2);
}

const stages = findStages(names, 'compare');
const [server, browser] = await Promise.all([serveFolder(folder), launch()]);
try {
  const page = await browser.newPage({ locale: 'en', serviceWorkers: 'block' });
  // This page runs no simulation in the background.
  await page.goto(`${server.url}#/cluster`);
  for (const stage of stages)
    for (const file of [referenceFile(stage), ...sample(dirname(referenceFile(stage)))]) {
      const verdicts = await gradeInBoth(page, stage, file);
      const differences = verdicts.node.flatMap((line, i) =>
        line === verdicts.browser[i] ? [] : [`  Node.js: ${line}\n  Chromium: ${verdicts.browser[i]}\n`],
      );
      process.stdout.write(
        `${verdicts.node.length - differences.length} of ${verdicts.node.length} equal: ${displayPath(file)}\n${differences.join('')}`,
      );
      if (differences.length > 0) process.exitCode = 1;
    }
} finally {
  await browser.close();
  server.close();
}
