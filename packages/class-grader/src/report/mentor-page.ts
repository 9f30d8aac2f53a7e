/** Creates the mentor's page about one student: the failures, and the code beside the reference, function by function. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { t } from '@weekend/messages/t';
import { translateGrade } from '@weekend/runner/grade/translate-grade';
import { isSealed } from '@weekend/sealed/file';
import type { Grade } from '@weekend/workshop/grade';
import { findStage, referenceFile } from '@weekend/workshop/stages';
import { readFilesBelow } from '../swarm/swarm-job.ts';
import { codeBlock } from './code-block.ts';
import type { StageRow, StudentRow } from './document.ts';
import { type Html, html, page } from './html.ts';
import { splitFunctions } from './split-functions.ts';
import { stageSection, summarySection } from './student-page.ts';

/** `copies`: the folder with the student's graded files. */
export function mentorPage(
  row: StudentRow,
  stages: readonly StageRow[],
  copies: string,
  links: { classPage: string; studentPage: string },
): string {
  const sections = stages.map((stage) => {
    const result = row.stages.find((each) => each.stage === stage.stage);
    const code = result?.kind === 'graded' && comparison(row.student, translateGrade(result.grade), copies);
    return html`${stageSection(stage, result, (command) => command)}${code}`;
  });
  return page(
    `Raft Weekend · ${row.student}`,
    html`<p><a href="${links.classPage}">${t('class-students')}</a> · <a href="${links.studentPage}">${t('class-student-page')}</a> · <b>${t('class-mentor-only')}</b></p>
${summarySection(row)}${sections}`,
  );
}

function comparison(student: string, grade: Grade, copies: string): Html {
  const stage = findStage(grade.stage, t('do-grade-class'));
  const mainFile = `${stage.name}.ts`;
  const referenceText = readFileSync(referenceFile(stage), 'utf8');
  const byFunction = (files: readonly { path: string; text: string }[]) =>
    Map.groupBy(
      files.flatMap(({ path, text }) => splitFunctions(path, text)).filter(({ name, text }) => name || text.trim()),
      ({ name }) => name,
    );
  const own = byFunction(readFilesBelow(join(copies, stage.folder)));
  const reference = byFunction(isSealed(referenceText) ? [] : [{ path: mainFile, text: referenceText }]);
  const failed = grade.milestones.find(({ failure }) => failure?.executed?.length);
  const marked = failed?.failure?.executed?.[0]?.lines ?? [];
  const names = [...new Set([...stage.handlers, ...own.keys(), ...reference.keys()])].filter(Boolean);
  const rows = [...names, ''].map(
    (name) => html`<tr><th colspan="2">${name || t('class-other-code')}</th></tr>
<tr><td>${codeBlock(own.get(name) ?? [], mainFile, marked)}</td><td>${codeBlock(reference.get(name) ?? [], mainFile)}</td></tr>
`,
  );
  return html`${failed && html`<p><mark>${t('class-marked-lines', { title: failed.title })}</mark></p>`}
<table class="beside"><tr><th>${student}</th><th>${t('class-reference')}</th></tr>
${rows}</table>`;
}
