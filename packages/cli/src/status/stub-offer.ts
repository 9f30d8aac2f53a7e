/** Offers the imports and helpers that a step uses, if the student's file began with an earlier stub or has lost them. */
import { t } from '@weekend/messages/t';
import { displayPath } from '@weekend/system/paths';
import { weekendCommand } from '@weekend/system/terminal/command-line';
import { readModules, readSource } from '@weekend/workshop/files/solution';
import type { Stage } from '@weekend/workshop/stages';
import type { Step } from '@weekend/workshop/steps';
import { type WorkspacePaths, workspacePaths } from '@weekend/workshop/workspace/workspace-paths';

/** Returns the text of a step. It includes the offers that the file needs. */
export function markdownWithOffer(stage: Stage, step: Step, at: WorkspacePaths = workspacePaths): string {
  const { helpers, imports } = findOffers(stage, step, at);
  return [...helpers, step.markdown, ...imports].join('\n\n');
}

/** Returns the paragraphs that offer the missing helpers and imports. */
export function findOffers(
  stage: Stage,
  { markdown }: Step,
  at: WorkspacePaths = workspacePaths,
): Record<'helpers' | 'imports', string[]> {
  const stub = at.originalStub(stage);
  const file = displayPath(at.studentFile(stage));
  const main = at.studentFile(stage);
  const text = [readSource(main) ?? stub, ...Object.values(readModules(main))].join('\n');
  const code = markdown.match(/```.*?```|`.*?`/gs)?.join('\n') ?? '';
  const isMissing = (name: string): boolean =>
    new RegExp(`(?<![.\\w'-])${name}\\b(?!-)`).test(code) &&
    !new RegExp(`(import\\s[^;'"]*|(function|const|let)\\s+)\\b${name}\\b`).test(text);

  const imports = [...stub.matchAll(/^import \{([^}]*)\} from ('.*');/gm)].flatMap(([, list = '', from]) => {
    const names = list
      .split(',')
      .map((name) => name.trim())
      .filter((name) => /^\w+$/.test(name) && name !== 'notWritten' && isMissing(name));
    return names.length > 0 ? [`import { ${names.join(', ')} } from ${from};`] : [];
  });
  const helpers = (stub.match(/(?<=^function )\w+/gm) ?? []).filter(isMissing).map((name) => `\`${name}\``);
  const sources = {
    stub: `packages/workshop/stubs/${stage.name}.ts.txt`,
    reset: `${weekendCommand()} reset ${stage.name}`,
  };
  return {
    helpers: helpers.length > 0 ? [t('stub-offer-helpers', { file, names: helpers.join(', '), ...sources })] : [],
    imports: imports.length > 0 ? [t('stub-offer-imports', { imports: imports.join(' ') })] : [],
  };
}
