import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { temporaryFolder } from '@weekend/system/testing/temporary-folder';
import { expect, test } from 'vitest';
import { withImports } from './required-files.ts';

test('finds each kind of import, and none in a comment', () => {
  const folder = temporaryFolder();
  const files = {
    'main.ts': `import { a } from "./a.ts";\nimport type { B } from './b.ts';\n// import { e } from './exam.ts';`,
    'a.ts': `import './c.ts';\nexport * from './main.ts';\nawait import('./d.ts');`,
    'b.ts': '',
    'c.ts': '',
    'd.ts': '',
    'exam.ts': '',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const found = withImports([join(folder, 'main.ts')]).map((file) => basename(file));
  expect(found).toEqual(['main.ts', 'a.ts', 'b.ts', 'c.ts', 'd.ts']);
});
