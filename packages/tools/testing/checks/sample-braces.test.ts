/** Tests which samples need braces. */
import { expect, test } from 'vitest';
import { sampleBraces } from './rules/sample-braces.ts';

test.for([
  ['for (const a of all()) send(a, {\n});', 1],
  ['for await (const a of all)\n  use(a);', 1],
  ['if (a) while (next()) use();', 1],
  ['if (a &&\n  b) // why\n  use();\nelse\n  stop();', 2],
  ['if (a) return;\nelse stop();', 0],
  ["for (const a of all(')')) { // for (each) one\n}", 0],
  ['do {\n} while (a);', 0],
] as const)('%j has %i violations', ([code, count]) => {
  expect(sampleBraces.check([{ path: 'docs/book/ja/a.md', text: `\`\`\`ts\n${code}\n\`\`\`\n` }])).toHaveLength(count);
});
