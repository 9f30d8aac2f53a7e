/** Recovers the command that has generated a compose file, so that the student can repeat it after finishing a stage. */
import { relative } from 'node:path';
import { en } from '@weekend/messages/en';
import { ja } from '@weekend/messages/ja';
import { quoteArgument } from '@weekend/system/terminal/command-line';
import type { ExplainedLineup, Reason } from '@weekend/workshop/lineup';
import { stages } from '@weekend/workshop/stages';
import { lineupSentenceIn } from './document.ts';
import { flagsIn, formatChoice, formatScript } from './dropped-flags.ts';
import { nodeCountIn } from './first-voters.ts';

/**
 * Returns the reason `chosen` for each stage that did not follow `--lineup mine`. The sentence in the file's heading, which can be in
 * either language, lists such a stage as "chosen", or does not name it.
 */
export function readReasons(text: string): Record<string, Reason> {
  const labels = [en, ja].flatMap((words) => words['lineup-chosen']?.replace('{numbers}', '') ?? []);
  // Brackets and semicolons, or their Japanese forms, separate the groups. The numbers in a file's path are no stages.
  const groups = lineupSentenceIn(text).split(/[(;)\uff08\uff0f\uff09]/);
  const unchosen = groups.filter((group) => ![...labels, '/'].some((mark) => group.includes(mark))).join();
  const chosen = stages.filter(({ number }) => !unchosen.includes(number));
  return Object.fromEntries(chosen.map(({ name }) => [name, 'chosen']));
}

/** Returns the command. The generator keeps the subnet, the timeout factor and the first voters by itself. */
export function formatGenerateAgain(file: string, text: string, { lineup, reasons }: ExplainedLineup): string {
  const choices = stages
    .filter(({ name }) => name in lineup && reasons?.[name] === 'chosen')
    .map((stage) => formatChoice(stage, lineup[stage.name]) ?? `${stage.name}=reference`);
  const words = [String(nodeCountIn(text)), '--lineup', ['mine', ...choices].join(',')];

  const port = flagsIn(text)['--base-port'];
  if (port && port !== '8080') words.push('--base-port', port);
  const output = relative('.', file);
  if (output !== 'docker-compose.yml') words.push('-o', output);
  return `npx tsx ${formatScript()} ${words.map(quoteArgument).join(' ')} --force`;
}
