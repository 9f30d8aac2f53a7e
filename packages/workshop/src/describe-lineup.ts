/** Says in one sentence whose code runs. All commands and pages that run a lineup use this sentence. */
import { t } from '@weekend/messages/t';
import type { ExplainedLineup } from './lineup.ts';
import { displayPath } from './paths.ts';
import { referenceFile, type Stage, stages, stubFile } from './stages.ts';
import { wrapText } from './terminal/text.ts';

/** Returns, for example, "Code in use: yours (04, 05), the reference solution (skipped: 03)." */
export function describeLineup({ lineup, reasons }: ExplainedLineup): string {
  const isOwn = (stage: Stage): boolean => lineup[stage.name] === stubFile(stage);

  function sourceOf(stage: Stage): string {
    const file = String(lineup[stage.name]);
    if (isOwn(stage)) return t('lineup-yours');
    return file === referenceFile(stage) ? t('whose-reference') : displayPath(file);
  }

  function listStages(some: readonly Stage[]): string {
    const groups = [...Map.groupBy(some, ({ name }) => reasons?.[name])].map(([reason, group]) => {
      const numbers = group.map(({ number }) => number).join(t('lineup-comma'));
      return reason === undefined || reason === 'yours' ? numbers : t(`lineup-${reason}`, { numbers });
    });
    return groups.join(t('lineup-semicolon'));
  }

  const running = stages.filter(({ name }) => name in lineup).sort((a, b) => Number(isOwn(b)) - Number(isOwn(a)));
  const sources = [...Map.groupBy(running, sourceOf)].map(([source, some]) =>
    t('lineup-source', { source, stages: listStages(some) }),
  );
  return t('lineup-sentence', { sources: sources.join(t('lineup-comma')) });
}

/** Returns the sentence in lines that fit the terminal. */
export const formatLineup = (chosen: ExplainedLineup): string => wrapText(describeLineup(chosen)).join('\n');
