/** Says in one sentence whose code runs. All commands and pages that run a lineup use this sentence. */
import { t } from '@weekend/messages/t';
import { wrapText } from '@weekend/system/terminal/text';
import { displaySource } from './hand-in/copies.ts';
import { type ExplainedLineup, howMuchIsWritten, type Reason } from './lineup.ts';
import { referenceFile, type Stage, stages, stubFile } from './stages.ts';

/** Returns, for example, "Code in use: yours (04, 05), the reference solution (skipped: 03)." `nodes`: the nodes, if only some run this code. */
export function describeLineup({ lineup, reasons }: ExplainedLineup, nodes?: string): string {
  const toSentence = (sources: string): string =>
    nodes ? t('lineup-sentence-of-nodes', { nodes, sources }) : t('lineup-sentence', { sources });
  const isOwn = (stage: Stage): boolean => lineup[stage.name] === stubFile(stage);

  function sourceOf(stage: Stage): string {
    const file = String(lineup[stage.name]);
    if (isOwn(stage)) return t('lineup-yours');
    return file === referenceFile(stage) ? t('whose-reference') : displaySource(file);
  }

  /** Only a stage that the student is writing now is "not finished". The reason of an existing cluster can be outdated. */
  function labelOf(stage: Stage): Exclude<Reason, 'yours'> | 'unwritten' | undefined {
    const reason = reasons?.[stage.name];
    if (reason !== 'unfinished') return reason === 'yours' ? undefined : reason;
    const written = howMuchIsWritten(stage);
    if (written === 'some') return reason;
    return written === 'none' && isOwn(stage) ? 'unwritten' : undefined;
  }

  function listStages(some: readonly Stage[]): string {
    const labelled = [...Map.groupBy(some, labelOf)].sort(([a], [b]) => Number(Boolean(a)) - Number(Boolean(b)));
    const groups = labelled.map(([label, group]) => {
      const numbers = group.map(({ number }) => number).join(t('lineup-comma'));
      return label ? t(`lineup-${label}`, { numbers }) : numbers;
    });
    return groups.join(t('lineup-semicolon'));
  }

  const running = stages.filter(({ name }) => name in lineup).sort((a, b) => Number(isOwn(b)) - Number(isOwn(a)));
  if (running.every((stage) => labelOf(stage) === 'chosen' && lineup[stage.name] === referenceFile(stage)))
    return toSentence(t('whose-reference'));
  const sources = [...Map.groupBy(running, sourceOf)].map(([source, some]) =>
    t('lineup-source', { source, stages: listStages(some) }),
  );
  return toSentence(sources.join(t('lineup-comma')));
}

/** Returns the sentence in lines that fit the terminal. */
export const formatLineup = (chosen: ExplainedLineup): string => wrapText(describeLineup(chosen)).join('\n');
