/** Compares the two rules for a started stage, and for its modules. The site has its own, because the terminal's rules need a parser. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createBrowserStore } from '@weekend/workbench/site/student-store';
import { checkpointFile, referenceFile, type Stage, stages } from '@weekend/workshop/stages';
import { readStepOutlines } from '@weekend/workshop/task';
import { submission } from '@weekend/workshop/testing/submissions';
import { workIn } from '@weekend/workshop/workspace/read-work';
import { workspacePaths } from '@weekend/workshop/workspace/workspace-paths';
import { expect, test } from 'vitest';

/** Returns whether the terminal and the site count a stage with this file as started. */
function readStarted(stage: Stage, text: string): boolean[] {
  const file = submission(text);
  const at = { ...workspacePaths, studentFile: () => file };
  const source = { ...stage, file: 'main.ts', stub: workspacePaths.originalStub(stage), steps: [] };
  const site = createBrowserStore({ read: () => ({ 'main.ts': text }), write() {}, lastStage: null }, [source], [], '');
  return [workIn(at), site.work].map((work) => work.editedAt(stage) !== undefined);
}

const formats: Record<string, (text: string) => string> = {
  unchanged: (text) => text,
  'with a comment': (text) => `// It's mine.\n${text}`,
  'without comments': (text) => text.replaceAll(/^ *\/\/.*\n/gm, ''),
  'with tabs and CRLF': (text) => text.replaceAll(/^ {2}/gm, '\t').replaceAll('\n', '\r\n'),
  'with double quotes': (text) => text.replaceAll(/(?<=[( ])'([^'"\n]*)'(?=[),;])/g, '"$1"'),
  'without semicolons': (text) => text.replaceAll(/;$/gm, ''),
  'without trailing commas': (text) => text.replaceAll(/,(?=\s*[)}\]])/g, ''),
  'with wrapped imports': (text) => text.replaceAll(/^import .*/gm, (line) => line.replaceAll(/[{,]/g, '$&\n')),
  'with another import': (text) => `import { majority } from '@weekend/raft';\n${text}`,
  'with other instructions': (text) => text.replaceAll("notWritten('", "notWritten('Write this: "),
};

test.for(Object.entries(formats))('no stub is started, %s', ([, format]) => {
  for (const stage of stages)
    expect(readStarted(stage, format(workspacePaths.originalStub(stage))), stage.name).toEqual([false, false]);
});

test.for(stages)('$name is started by each checkpoint, by the solution, and by a small edit', (stage) => {
  const checkpoints = readStepOutlines(stage).map(({ number }) => checkpointFile(stage, number));
  const texts = [...checkpoints.filter(existsSync), referenceFile(stage)].map((file) => readFileSync(file, 'utf8'));
  const stub = workspacePaths.originalStub(stage);
  const edits = [stub.replace(/^ +notWritten\(/m, 'work(); $&'), `${stub}function helper() {}`, `${stub}{`];
  for (const text of [...texts, ...edits]) expect(readStarted(stage, text), text).toEqual([true, true]);
});

test('the site reads the same modules as the terminal', () => {
  const stage = stages[0] as Stage;
  const main = "// import './unused.ts';\nexport * from './a.ts';";
  const modules = { 'a.ts': 'import {\n  b,\n} from "./b"', 'b.ts': "import './a.ts';", 'unused.ts': 'work();' };
  const file = submission(main);
  const entries: Record<string, string> = { 'own/main.ts': main };
  for (const [name, text] of Object.entries(modules)) {
    writeFileSync(join(file, '..', name), text);
    entries[`own/${name}`] = text;
  }
  const source = { ...stage, file: 'own/main.ts', stub: '', steps: [] };
  const site = createBrowserStore({ read: () => entries, write() {}, lastStage: null }, [source], [], '');
  for (const work of [workIn({ ...workspacePaths, studentFile: () => file }), site.work])
    expect(work.solutionOf(stage)).toEqual({
      text: main,
      modules: { 'a.ts': modules['a.ts'], 'b.ts': modules['b.ts'] },
    });
});
