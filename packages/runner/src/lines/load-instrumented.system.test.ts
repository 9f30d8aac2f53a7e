import { writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { election, replaceInReference, submission } from '@weekend/workshop/testing/submissions';
import { expect, test } from 'vitest';
import { gradeSubmission } from '../grade/grade-submission.ts';

test.for(['helper.js', 'helper.ts'])('a failure shows the lines that ran in %s', async (helper) => {
  const text = replaceInReference('state.votedFor = null;', 'clearVote(state);');
  const file = submission(`import { clearVote } from './${helper}';\n${text}`);
  writeFileSync(join(dirname(file), helper), "export function clearVote(state) {\n  state.votedFor = 'n2';\n}\n");
  const { milestones } = await gradeSubmission({ stage: election, file, milestone: 'newer-term' });
  const lines = milestones[0]?.failure?.executed?.flatMap((step) => step.lines) ?? [];
  expect(lines.map(({ file, line }) => `${basename(file)}:${line}`)).toContain(`${helper}:2`);
});
