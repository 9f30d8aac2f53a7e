/** Tests with a real sandbox which failed imports need the mentor's action. */
import { readFileSync } from 'node:fs';
import type { Entry } from '@weekend/workshop/hand-in/entry';
import { expect, test } from 'vitest';
import { gradedClass } from '../testing/class-command.ts';
import { firstHandlerOnly } from '../testing/class-of.ts';
import { createSmallClass, forFiles } from '../testing/small-class.ts';
import { listSubmittedFiles } from './missing-module.ts';
import { findActions } from './overview/findings.ts';
import type { ClassReport } from './report/document.ts';

test('a missing module leaves the mark open until an override settles it, and a file that cannot run keeps its 0', async () => {
  const { write, result } = createSmallClass();
  const imports = {
    absent: "import './lib/logs.ts';",
    flattened: "import './lib/logs.ts';",
    indirect: "import './logs.ts';",
    settled: "import './lib/logs.ts';",
    types: "import type { Log } from './logs.ts';",
    typo: "import './logs';",
  };
  for (const [name, line] of Object.entries(imports))
    write(`class/${name}/election.ts`, `${line}\n${firstHandlerOnly}`);
  for (const name of ['flattened', 'indirect', 'typo']) write(`class/${name}/logs.ts`, "export * from './terms.ts';");
  const settled = forFiles({ 'election.ts': `${imports.settled}\n${firstHandlerOnly}` });
  const course = write(
    'course.yaml',
    `stages: 3\noverrides: [{ student: settled, stage: 3, points: 10, reason: exam, ${settled} }]`,
  );

  const { stdout, points } = await gradedClass(result('../class'), '--no-docker', '--course', course);
  expect(points()).toMatchObject({ absent: 0, flattened: 0, indirect: 0, types: 10, typo: 0 });
  const { students }: ClassReport = JSON.parse(stdout);
  expect(students.flatMap(findActions).map(({ kind, name, text }) => `${kind} ${name}: ${text}`)).toEqual([
    expect.stringMatching(/^blank absent: .*"\.\/lib\/logs.ts".*contains election.ts\. Decide with an override/),
    expect.stringMatching(
      /^blank flattened: .*"\.\/lib\/logs.ts".*contains election.ts, logs.ts\. Decide with an override/,
    ),
    expect.stringMatching(/^blank indirect: .*logs.ts imports "\.\/terms.ts"/),
    expect.stringMatching(/^check typo: .*"\.\/logs"/),
  ]);
  expect(readFileSync(result('class.html'), 'utf8')).toContain('href="#actions" class="urgent"><strong>4<');
});

test('a long list of files begins with the code beside the main file, and is cut', () => {
  const paths = [...Array.from({ length: 30 }, (_, i) => `a/${i}.ts`), 'b/README.md', 'b/aids.ts', 'b/election.ts'];
  const entries = paths.map((path): Entry => ({ path, kind: 'file', bytes: 0, read: async () => Buffer.alloc(0) }));
  const listed = listSubmittedFiles(entries, 'b/election.ts');
  expect([listed.slice(0, 3), listed.slice(20)]).toEqual([['b/election.ts', 'b/aids.ts', 'a/0.ts'], ['…']]);
});
